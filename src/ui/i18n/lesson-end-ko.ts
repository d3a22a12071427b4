import type { lessonEndEn } from './lesson-end-en.ts';

export const lessonEndKo: typeof lessonEndEn = {
  replay: (time) => `${time} 다시 보기`,
  pressAgain: '답을 고르세요. 키를 한 번 더 누르면 답하지 않고 넘어갑니다.',
  unanswered: '답하지 않음',
  production: '실무에서는',
  owners: {
    broker: '브로커 설정',
    controller: '컨트롤러 설정',
    topic: '토픽 설정',
    producer: '프로듀서 설정',
    consumer: '컨슈머 설정',
    group: '그룹 설정',
  },
  defaultIs: (value) => `기본값: ${value}`,
  metrics: '메트릭',
  logs: '검색할 메시지',
  link: '카프카 문서에서 더 읽기(영문)',
};
