export const errorReasonsKo: Readonly<Record<string, string>> = {
  NOT_ENOUGH_REPLICAS: '동기화된 복제본이 모자람',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: '쓰는 동안 동기화된 복제본이 모자라게 됨',
  NOT_LEADER_OR_FOLLOWER: '그 파티션의 리더가 아님',
  'Produce REQUEST_TIMED_OUT': 'acks=all인데 ISR의 복제본이 제때 받아 가지 않음',
  FENCED_LEADER_EPOCH: '더 새로운 리더 에포크가 시작됨',
  UNKNOWN_TOPIC_OR_PARTITION: '그 파티션을 아직 모름',
  OUT_OF_ORDER_SEQUENCE_NUMBER: '앞선 레코드가 빠져 있음',
  MESSAGE_TOO_LARGE: '허용된 크기보다 큼',
  OFFSET_OUT_OF_RANGE: '로그에 없는 오프셋',
};
