import type { denseEn } from './dense-en.ts';

/** Korean strings for the dense layout of large clusters. */
export const denseKo: typeof denseEn = {
  catchingUp: '따라잡는 중',
  lags: '지연',
  counts: ({ leaders, inSync, out }) => `리더 ${leaders}개, ISR 팔로워 ${inSync}개, ISR 밖 ${out}개.`,
  replicas: (broker, count, chosen) =>
    `${broker}의 복제본 ${count}개. ${chosen === null ? '화살표 키로 고릅니다.' : `${chosen} 선택됨. 누르면 메뉴가 열립니다.`}`,
  bar: '막대 하나가 복제본 하나: 파란색은 커밋됨',
  barShort: '복제본: 파란색은 커밋됨',
  cell: '칸 하나가 복제본 하나',
  cellShort: 'ISR 복제본',
  striped: '줄무늬: ISR 밖',
  hollow: '빈 칸: ISR 밖',
  grey: '회색: 다운된 브로커, 디스크는 남음',
  greyShort: '다운된 브로커',
  matrix: '브로커 사이의 Fetch',
  matrixNote: '행의 브로커가 열의 브로커에서 복제합니다.',
  matrixCaption: '복제: 행의 브로커가 열의 브로커에서 가져옵니다.',
  matrixAria: (pairs, behind, cut) => `복제 관계: 브로커 쌍 ${pairs}개, 그중 ISR 밖 ${behind}개, 끊긴 연결 ${cut}개.`,
  pair: (follower, leader, count) => `브로커 ${follower}: 브로커 ${leader}에서 파티션 ${count}개 복제`,
  pairBehind: (count) => `ISR 밖 ${count}개`,
};
