/** The glossary entries that a lesson can choose for a word whose usual entry is another. */
export const SENSES = ['brokerHeartbeat', 'brokerFencing', 'idempotentProcessing', 'transactionCoordinator'] as const;
export type Sense = (typeof SENSES)[number];
