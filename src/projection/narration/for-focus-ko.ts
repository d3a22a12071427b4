import type { forFocusEn } from './for-focus-en.ts';
import { koreanSentence } from './particles.ts';
import { say, span } from './sentence.ts';

export const forFocusKo: typeof forFocusEn = {
  lostLeader: (key) => koreanSentence`${key}(이)가 ${span('out', '리더를 잃었습니다')}.`,
  killed: (brokerId) => koreanSentence`브로커 ${brokerId}(이)가 ${span('out', '강제 종료')}되어(SIGKILL) `,
  retrying: (producer) => koreanSentence` ${producer}(은)는 연결이 안 되어 재시도합니다.`,
  morePartitions: (count) => `다른 파티션 ${count}개`,
  alsoLeft: (names) => say` ${names}의 ISR에서도 빠졌습니다.`,
  alsoJoined: (names) => say` ${names}의 ISR에도 들어왔습니다.`,
  alsoUnchanged: (names) => say` ${names}의 ISR도 바뀌지 않습니다.`,
  alsoChanged: (names) => say` ${names}의 ISR도 바뀌었습니다.`,
  commandRejected: (error) => say`명령이 거부되었습니다: ${span('out', error)}.`,
};
