import type { topicSettingsEn } from './topic-settings-en.ts';

export const topicSettingsKo: typeof topicSettingsEn = {
  topic: '토픽',
  topics: '토픽',
  factor: '리플리케이션 팩터',
  minIsr: '최소 ISR',
  assumed: '(가정)',
  more: (count) => ` 외 ${count}개`,
};
