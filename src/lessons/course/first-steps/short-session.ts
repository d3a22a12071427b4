import type { LocalizedText } from '../../../engine/kernel/language.ts';

export const SHORT_SESSION: LocalizedText = {
  en: 'A broker’s session expires after 6 seconds here. The default in Kafka 4 is 9 (broker.session.timeout.ms).',
  ko: '여기서는 브로커의 세션이 6초 만에 만료됩니다. Kafka 4의 기본값은 9초입니다(broker.session.timeout.ms).',
};
