import type { zonesEn } from './zones-en.ts';

export const zonesKo: typeof zonesEn = {
  title: '가용 영역',
  name: (rack) => `영역 ${rack}`,
  layouts: { oneZone: '1개', threeZones: '3개', twoZones: '2개', tieBreaker: '2개와 타이브레이커' },
  actions: { powerOff: '전원 끄기', start: '전원 켜기', isolate: '격리', reconnect: '연결 복구' },
  command: {
    powerOff: (rack) => `영역 ${rack} 전원 끄기`,
    start: (rack) => `영역 ${rack} 전원 켜기`,
    isolate: (rack) => `영역 ${rack} 격리`,
    reconnect: (rack) => `영역 ${rack} 연결 복구`,
  },
  noReplica: '복제본 없음',
  fetchesFrom: (brokerId) => `브로커 ${brokerId}에서 읽음`,
  traffic: '영역 간 트래픽',
  trafficHint: '영역을 넘은 레코드 배치의 5초 평균입니다. 요청 헤더는 세지 않습니다.',
  kinds: { replication: '복제', producers: '프로듀서', consumers: '컨슈머' },
};
