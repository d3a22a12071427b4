import type { learnersEn } from './learners-en.ts';

export const learnersKo: typeof learnersEn = {
  unnamed: '이름 없는 학습자',
  whose: (learner) => `${learner}의 학습 기록`,
  whoseWithUnnamed: (learner) => `${learner}의 학습 기록과 이름 없는 이전 기록`,
  whoseUnnamed: '이름 없는 학습자의 학습 기록',
  notYou: '본인이 아닌가요?',
  addName: '내 이름 넣기',
  correctName: '내 이름 고치기',
  switchTitle: '내 학습 기록 열기',
  switchHint:
    '이 브라우저에서는 학습자마다 기록을 따로 저장합니다. 로그인이 아니므로 누구나 어느 기록이든 열 수 있습니다.',
  inThisBrowser: '이 브라우저의 학습자',
  openMine: '내 기록 열기',
  name: '이름',
  number: '학번',
  addNameHint:
    '이 브라우저의 이름 없는 기록에 모두 내 이름이 붙습니다. 다른 사람의 기록이 섞여 있다면 취소하고 ‘본인이 아닌가요?’를 누르세요.',
  correctNameHint: (learner) =>
    `${learner}의 모든 기록에 이 이름과 학번이 붙습니다. 다른 사람이라면 취소하고 ‘본인이 아닌가요?’를 누르세요.`,
  saveName: '저장',
  opensExisting: (learner) => `${learner}의 기록이 열립니다.`,
  joinsExisting: (learner) => `이 기록은 ${learner}의 기록과 합쳐지며, 되돌릴 수 없습니다.`,
  claimsUnnamed: '링크를 복사하거나 저장하면 이 브라우저의 이름 없는 기록에 모두 내 이름이 붙습니다.',
  alsoUnnamed: '이 브라우저에는 이름 없는 기록도 있으며, 그 기록은 빠져 있습니다.',
  itIsMine: '그것도 내 기록입니다',
  reallyClaim: (learner) => `이 브라우저의 이름 없는 기록을 모두 ${learner}의 기록으로 합칠까요? 되돌릴 수 없습니다.`,
  exportHint: '파일에는 결과, 마치지 않은 과제, 코드, 사례, 코스가 담깁니다.',
  whoseFile: '이 파일에는 이름이 없습니다. 누구의 기록인가요?',
  importedFor: (learner) => `${learner}의 기록을 가져와서 열었습니다.`,
  unreadable: (count) =>
    `저장된 기록 ${count}개는 이 버전에서 읽을 수 없습니다. 제출 링크에서는 빠지지만 진도 파일에는 남습니다.`,
  rightThisTime: '이번에는 맞혔습니다',
  firstAnswer: (answer) => `처음 고른 답: ${answer}`,
};
