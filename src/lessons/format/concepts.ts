/** What First steps teaches, in its order: the ids of glossary terms, and the groups of controls in `CONTROLS`. */
export const CONCEPTS = [
  'producer',
  'log',
  'record',
  'offset',
  'consumer',
  'position',
  'lag',
  'timeline',
  'retention',
  'terminal',
  'broker',
  'cluster',
  'topic',
  'partition',
  'key',
  'consumerGroup',
  'coordinator',
  'rebalance',
  'commit',
  'committedOffset',
  'heartbeat',
  'session',
  'replica',
  'replicationFactor',
  'leader',
  'controller',
  'brokerHeartbeat',
  'follower',
  'committedRecord',
  'isr',
  'menus',
  'highWatermark',
  'logEndOffset',
  'acks',
  'minIsr',
  'pageCache',
  'flush',
] as const;
export type Concept = (typeof CONCEPTS)[number];

/** The concepts that are controls. `menus` covers a machine's menu, Why? and the Cluster tab. */
export const CONTROLS: readonly Concept[] = ['terminal', 'timeline', 'menus'];

export function conceptsBefore(concept: Concept): readonly Concept[] {
  return CONCEPTS.slice(0, CONCEPTS.indexOf(concept));
}
