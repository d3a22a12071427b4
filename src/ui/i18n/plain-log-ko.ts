import type { plainLogEn } from './plain-log-en.ts';

export const plainLogKo: typeof plainLogEn = {
  log: '로그',
  inKafka: '카프카에 저장됨',
  onBroker: (brokerId) => `브로커 ${brokerId}에 저장됨`,
  offset: '오프셋',
  end: '다음 자리',
  yours: '내 레코드',
  older: (count) => `이전 ${count}개`,
  position: (offset) => `현재 위치 ${offset}`,
  stoppedAt: (offset) => `${offset}부터 이어 읽음`,
  connecting: '연결하는 중…',
  newTopic: '새 토픽',
  partitionCount: '파티션 수',
  create: '만들기',
  headlines: {
    rejected: (error) => `카프카의 응답은 ${error}입니다.`,
    empty: '로그가 비어 있습니다.',
    sending: '메시지가 카프카로 가고 있습니다.',
    first: '보낸 메시지가 로그의 첫 레코드가 되었습니다.',
    stored: (offset) => `보낸 메시지가 로그의 오프셋 ${offset}에 있습니다.`,
    reading: (name) => `${name}에서 로그를 읽고 있습니다.`,
    notReading: (name, lag) => `${name}에서 읽지 않고 있습니다. 컨슈머 랙은 ${lag}입니다.`,
    records: (count) => `로그에 레코드가 ${count}개 있습니다.`,
    topics: (topics, partitions) => `토픽 ${topics}개가 파티션 ${partitions}개에 저장되어 있습니다.`,
  },
};
