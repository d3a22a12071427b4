import type { rejectionsEn } from './rejections-en.ts';

export const rejectionsKo: typeof rejectionsEn = {
  stillWatching: '이 구간은 레슨이 진행합니다. 끝난 뒤에 조작할 수 있습니다.',
  notInTask: '이 과제에서는 허용되지 않는 동작입니다.',
  notYet: '먼저 예측을 고르세요. 그다음에 직접 해 볼 수 있습니다.',
  beforeStart: '스크립트가 시작되기 전입니다. 먼저 단계를 선택하세요.',
  beforeTask: '풀이는 마지막 단계 뒤에 시작합니다.',
  notAllowed: '이 과제에서 허용하지 않은 동작입니다.',
  full: '레슨에 내용을 더 넣을 수 없습니다.',
};
