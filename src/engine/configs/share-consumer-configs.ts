/** The consumer configs that a share consumer rejects (ShareConsumerConfig). Group configs replace some of them. */
export const NOT_FOR_SHARE_CONSUMERS: readonly string[] = [
  'auto.offset.reset',
  'enable.auto.commit',
  'group.instance.id',
  'isolation.level',
  'partition.assignment.strategy',
  'interceptor.classes',
  'session.timeout.ms',
  'heartbeat.interval.ms',
  'group.protocol',
  'group.remote.assignor',
];

/** The configs that affect a simulated consumer, but not a simulated share consumer. */
export const IGNORED_BY_SHARE_CONSUMERS: readonly string[] = [
  'auto.commit.interval.ms',
  'default.api.timeout.ms',
  'max.partition.fetch.bytes',
  'max.poll.interval.ms',
];
