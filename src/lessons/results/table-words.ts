import type { Language } from '../../projection/narration/sentence.ts';

const en = {
  line: 'Line',
  name: 'Name',
  noName: '(no name)',
  goal: (number: number) => `Goal ${number}`,
  question: (number: number) => `Question ${number}`,
  hints: 'Hints',
  moves: 'Moves',
  par: (par: number) => `par ${par}`,
  remarks: 'Remarks',
  reached: 'reached',
  notReached: 'not reached',
  correct: 'correct',
  wrong: 'wrong',
  share: (count: number, all: number) => `${count} of ${all}`,
  notVerified: 'Not verified yet.',
  notResult: 'This link is not a result.',
  damaged: 'The link is cut off or damaged.',
  unreadable: (reason: string) => `The result cannot be read, and may need a newer Highwater: ${reason}.`,
  otherLesson: (id: string) => `This result belongs to another lesson, ${id}.`,
  failed: (message: string) => `The replay failed: ${message}`,
  changedLesson: 'The learner had another version of this lesson, so the answers are not judged.',
  otherEngine: 'Another engine version made this result, so the replay may differ.',
  notAllowed: 'Actions that the lesson does not allow were left out.',
  rejected: 'The replay rejected an action.',
  notConfirmed: 'The replay does not confirm a goal that the link claims.',
  caveat:
    'Goals are verified by replaying each run on your lesson. This does not prove who did the work. Names, answers and hints are as the link states them.',
};

const ko: typeof en = {
  line: '줄',
  name: '이름',
  noName: '(이름 없음)',
  goal: (number) => `목표 ${number}`,
  question: (number) => `질문 ${number}`,
  hints: '힌트',
  moves: '동작 수',
  par: (par) => `기준 ${par}`,
  remarks: '비고',
  reached: '달성',
  notReached: '미달성',
  correct: '정답',
  wrong: '오답',
  share: (count, all) => `${all}건 중 ${count}건`,
  notVerified: '아직 검증하지 않았습니다.',
  notResult: '결과 링크가 아닙니다.',
  damaged: '링크가 잘렸거나 손상되었습니다.',
  unreadable: (reason) => `결과를 읽을 수 없습니다. 더 새로운 Highwater가 필요할 수 있습니다: ${reason}.`,
  otherLesson: (id) => `다른 레슨(${id})의 결과입니다.`,
  failed: (message) => `재실행에 실패했습니다: ${message}`,
  changedLesson: '학습자가 푼 레슨의 버전이 달라서 답은 채점하지 않았습니다.',
  otherEngine: '다른 엔진 버전에서 만든 결과라 재실행이 다를 수 있습니다.',
  notAllowed: '레슨이 허용하지 않는 동작은 빼고 재실행했습니다.',
  rejected: '재실행에서 거부된 동작이 있습니다.',
  notConfirmed: '링크가 달성했다고 하는 목표가 재실행에서 확인되지 않습니다.',
  caveat:
    '목표는 각 실행을 선생님의 레슨에서 재실행해 검증합니다. 누가 풀었는지까지 증명하지는 않습니다. 이름, 답, 힌트 수는 링크에 적힌 그대로입니다.',
};

/** The words of the results table, which the page and the command line share. */
export const TABLE_WORDS: Readonly<Record<Language, typeof en>> = { en, ko };
