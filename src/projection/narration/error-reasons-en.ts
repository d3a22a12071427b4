/**
 * Short explanations of common errors. Others are shown by name only. If an error's meaning depends on the API, its key
 * starts with the API name.
 */
export const errorReasonsEn: Readonly<Record<string, string>> = {
  NOT_ENOUGH_REPLICAS: 'too few replicas are in sync',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'too few replicas stayed in sync',
  NOT_LEADER_OR_FOLLOWER: 'the broker is not the partition’s leader',
  'Produce REQUEST_TIMED_OUT': 'acks=all timed out waiting for an in-sync replica',
  FENCED_LEADER_EPOCH: 'the request’s leader epoch is stale',
  UNKNOWN_TOPIC_OR_PARTITION: 'the broker has no metadata for that partition',
  OUT_OF_ORDER_SEQUENCE_NUMBER: 'earlier records are missing',
  MESSAGE_TOO_LARGE: 'over the size limit',
  OFFSET_OUT_OF_RANGE: 'the log has no such offset',
};
