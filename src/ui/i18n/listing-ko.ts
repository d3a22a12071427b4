import type { Widened } from './en.ts';
import type { listingEn } from './listing-en.ts';

export const listingKo: Widened<typeof listingEn> = {
  client: '클라이언트',
  codeOf: (name) => `${name}의 코드`,
  aborting: '호출이 실패해서 프로세서가 abortTransaction()을 실행 중입니다.',
  fenced: '프로듀서가 펜싱되어 프로세서가 이 루프를 벗어났습니다.',
  commits: {
    auto: 'enable.auto.commit이 true이므로 poll()이 이전에 돌려준 레코드를 주기적으로 커밋합니다.',
    never: 'enable.auto.commit이 false이고 커밋하는 줄도 없으므로 그룹에 오프셋이 저장되지 않습니다.',
  },
  readOnly: '이 코드에는 오류 처리와 종료 과정이 빠져 있습니다. 코드를 직접 고치려면 코스에서 코드 연습을 여세요.',
};
