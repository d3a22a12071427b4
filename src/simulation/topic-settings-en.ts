/** The words that describe a topic's settings. */
export const topicSettingsEn = {
  topic: 'Topic',
  topics: 'Topics',
  factor: 'replication factor',
  minIsr: 'min ISR',
  assumed: ' (assumed)',
  more: (count: number) => ` and ${count} more`,
};
