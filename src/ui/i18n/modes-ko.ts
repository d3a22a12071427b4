import type { ModeStrings, StringsByMode } from './mode-strings.ts';

function legacy(release: string): ModeStrings['legacy'] {
  return {
    title: `Kafka ${release} 버전과 다른 동작`,
    note: `이 시나리오는 Kafka ${release} 버전과 다르게 동작합니다.`,
    replay: `${release}의 규칙으로 똑같이 재생`,
  };
}

export const modesKo: StringsByMode = {
  kraft: {
    source: 'KRaft 모드의 Apache Kafka 4.4 모델',
    servers: '컨트롤러',
    eachServer: '컨트롤러별로',
    roles: { leading: '액티브', following: '스탠바이', looking: '선출 중', none: '다운됨' },
    controllerFact: (id, epoch) => `${id}, 에포크 ${epoch}`,
    session: {
      expired: '펜싱됨',
      cut: '연결 차단',
      cutExpired: '연결 차단, 펜싱됨',
      lost: '하트비트 없음',
      none: '펜싱됨',
      connecting: '연결 중',
    },
    sessionShort: {
      expired: '펜싱됨',
      cut: '끊김',
      cutExpired: '펜싱됨',
      lost: '끊김',
      none: '펜싱됨',
      connecting: '연결 중',
    },
    sessionless: '펜싱됨',
    sessionEndsIn: (state, seconds) => `${state}, ${seconds}초 뒤 펜싱`,
    metadataUnknown: '실행 중인 컨트롤러 없음',
    showMetadata: '메타데이터 로그 보기',
    showMetadataHint: '__cluster_metadata',
    electWithoutQuorum: '액티브 컨트롤러가 없습니다. 선출될 때까지 리더를 뽑을 수 없습니다.',
    awaitsExpiry: (id, successor) =>
      `컨트롤러는 브로커 ${id}의 하트비트가 끊긴 채 제한 시간이 지나면 펜싱하고, ${successor} 리더로 선출합니다.`,
    noElection: '액티브 컨트롤러가 없어 새 리더를 선출할 수 없습니다.',
    noQuorum: '액티브 컨트롤러가 없습니다.',
    noQuorumStatus: '액티브 컨트롤러가 없어 메타데이터를 바꿀 수 없습니다.',
    legacy: legacy('4.4'),
  },
  zookeeper: {
    source: 'ZooKeeper 모드의 Apache Kafka 3.9 모델',
    servers: 'ZooKeeper',
    eachServer: '주키퍼 서버별로',
    roles: { leading: '리더', following: '팔로워', looking: '찾는 중', none: '꺼짐' },
    controllerFact: (id, epoch) => `브로커 ${id}, 에포크 ${epoch}`,
    session: {
      expired: '세션 만료',
      cut: '연결 차단',
      cutExpired: '연결 차단, 세션 만료',
      lost: '연결 끊김',
      none: '세션 없음',
      connecting: '연결 중',
    },
    sessionShort: {
      expired: '만료',
      cut: '끊김',
      cutExpired: '만료',
      lost: '끊김',
      none: '없음',
      connecting: '연결 중',
    },
    sessionless: '주키퍼 세션 없음',
    sessionEndsIn: (state, seconds) => `${state}, ${seconds}초 뒤 세션 만료`,
    metadataUnknown: '주키퍼가 응답하지 않음',
    showMetadata: 'znode 보기',
    showMetadataHint: '주키퍼에 저장된 상태',
    electWithoutQuorum: '주키퍼에 쿼럼이 없습니다. 쿼럼이 복구될 때까지 리더를 선출할 수 없습니다.',
    awaitsExpiry: (id, successor) => `브로커 ${id}의 주키퍼 세션이 만료되면 ${successor} 리더로 선출합니다.`,
    noElection: '주키퍼에 쿼럼이 없어 컨트롤러가 새 리더를 선출할 수 없습니다.',
    noQuorum: '주키퍼에 쿼럼이 없습니다.',
    noQuorumStatus: '주키퍼에 쿼럼이 없어 메타데이터를 바꿀 수 없습니다.',
    legacy: legacy('3.9'),
  },
};
