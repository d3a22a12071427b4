import type { newClusterEn } from './new-cluster-en.ts';

/** Korean strings for the New cluster form. */
export const newClusterKo: typeof newClusterEn = {
  ensemble: (servers, failures) =>
    failures === 0
      ? '서버 한 대가 메타데이터를 저장합니다. 이 서버가 다운되면 리더를 선출할 수 없습니다.'
      : `서버 ${servers}대가 메타데이터를 저장하며 ${failures}대 장애를 허용합니다.`,
  fields: {
    zookeeperServers: '주키퍼 서버',
    brokers: '브로커',
    topic: '토픽',
    partitions: '파티션',
    replicationFactor: '리플리케이션 팩터',
    minIsr: '최소 ISR',
    acks: '프로듀서 acks',
    consumers: '그룹의 컨슈머',
    timing: '시간 설정',
    machines: '서버 사양',
  },
  machines: { unlimited: '제한 없음', small: '저사양' },
  smallMachinesNote: '저사양 서버는 실시간으로 실행되며 게이지와 차트를 보여 줍니다. 부하를 올려 병목을 찾아보세요.',
  decrease: (field) => `줄이기: ${field}`,
  increase: (field) => `늘리기: ${field}`,
  writes: {
    tolerates: (failures) => `브로커 ${failures}대가 다운되어도 계속 쓸 수 있습니다.`,
    minIsr1: (failures) => `브로커 ${failures}대가 다운되어도 쓸 수 있지만, 그때는 복제본 하나에만 저장됩니다.`,
    noFailure: '복제본이 하나라도 다운되면 그 파티션에는 쓸 수 없습니다.',
    oneReplica: '하나뿐인 복제본이 다운된 동안에는 파티션을 사용할 수 없습니다.',
    acks1: '리더에 장애가 나면 ack를 받은 레코드도 유실될 수 있습니다.',
    acks0: '프로듀서가 모르는 사이에 레코드가 유실될 수 있습니다.',
  },
  reads: {
    none: '토픽을 읽는 컨슈머가 없습니다.',
    one: '컨슈머 하나가 토픽 전체를 읽습니다.',
    even: (share) => `컨슈머마다 파티션 ${share}개를 맡습니다.`,
    uneven: (share) => `컨슈머마다 파티션 ${share}~${share + 1}개를 맡습니다.`,
    idle: (count) => `컨슈머 ${count}개는 읽을 파티션이 없습니다.`,
  },
  errors: {
    range: (field, min, max) => `${field}: ${min}부터 ${max}까지의 정수를 입력하세요.`,
    topicName: '토픽 이름은 영문자, 숫자, 마침표, 밑줄, 하이픈으로 1~249자여야 합니다.',
    emptyZone: '영역마다 브로커가 있어야 합니다. 브로커를 늘리거나 영역을 줄이세요.',
    noTie: '타이브레이커를 두려면 쿼럼이 3대나 5대여야 합니다.',
    internalTopic: '밑줄 두 개로 시작하는 이름은 카프카 내부 토픽용입니다.',
    tooFewBrokers: (replicas, brokers) =>
      `리플리케이션 팩터 ${replicas}에는 브로커 ${replicas}대가 필요하지만 ${brokers}대뿐입니다. 브로커를 늘리거나 리플리케이션 팩터를 낮추세요.`,
    tooFewReplicas: (minIsr, replicas) =>
      `최소 ISR(${minIsr})이 리플리케이션 팩터(${replicas})보다 커서 acks=all 쓰기가 모두 거부됩니다. 최소 ISR을 낮추세요.`,
  },
  defaultTitle: '내 클러스터',
  footnote: '현재 실행은 최근 실행에 남습니다.',
  create: '클러스터 만들기',
};
