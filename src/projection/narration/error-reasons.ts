/**
 * Short explanations of common errors. Others are shown by name only. If an error's meaning depends on the API, its key
 * starts with the API name.
 */
const REASONS: Readonly<Record<string, { readonly en: string; readonly ko: string }>> = {
  NOT_ENOUGH_REPLICAS: { en: 'too few replicas are in sync', ko: '동기화된 복제본이 모자람' },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    en: 'too few replicas stayed in sync',
    ko: '쓰는 동안 동기화된 복제본이 모자라게 됨',
  },
  NOT_LEADER_OR_FOLLOWER: { en: 'the broker is not the partition’s leader', ko: '그 파티션의 리더가 아님' },
  'Produce REQUEST_TIMED_OUT': {
    en: 'acks=all timed out waiting for an in-sync replica',
    ko: 'acks=all인데 ISR의 복제본이 제때 받아 가지 않음',
  },
  FENCED_LEADER_EPOCH: { en: 'the request’s leader epoch is stale', ko: '더 새로운 리더 에포크가 시작됨' },
  UNKNOWN_TOPIC_OR_PARTITION: { en: 'the broker has no metadata for that partition', ko: '그 파티션을 아직 모름' },
  OUT_OF_ORDER_SEQUENCE_NUMBER: { en: 'earlier records are missing', ko: '앞선 레코드가 빠져 있음' },
  MESSAGE_TOO_LARGE: { en: 'over the size limit', ko: '허용된 크기보다 큼' },
  OFFSET_OUT_OF_RANGE: { en: 'the log has no such offset', ko: '로그에 없는 오프셋' },
};

/** Returns a suffix for an error name, such as ` (too few replicas are in sync)`, or an empty string if it has none. */
export function reasonOf(error: string, language: 'en' | 'ko', api = ''): string {
  const reason = (REASONS[`${api} ${error}`] ?? REASONS[error])?.[language];
  return reason === undefined ? '' : ` (${reason})`;
}
