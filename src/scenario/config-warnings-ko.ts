import type { configWarningsEn } from './config-warnings-en.ts';

const OWNERS = { group: '그룹', broker: '브로커', topic: '토픽', producer: '프로듀서', consumer: '컨슈머' } as const;

export const configWarningsKo: typeof configWarningsEn = {
  unknown: ({ owner, shown, release, isRejected, meant }) =>
    `경고: ${shown} 설정은 Kafka ${release} ${OWNERS[owner]}에 없어서 ${isRejected ? '거부됩니다' : '효과가 없습니다'}.${meant === undefined ? '' : ` ${meant} 설정을 뜻했나요?`}`,
  noEffect: (owner, name) => `경고: ${OWNERS[owner]}의 ${name} 설정은 Highwater에서 효과가 없습니다.`,
};
