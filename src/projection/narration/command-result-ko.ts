import type { commandResultEn } from './command-result-en.ts';
import { say, span } from './sentence.ts';

export const commandResultKo: typeof commandResultEn = {
  commandRejected: (error) => say`명령이 거부되었습니다: ${span('out', error)}.`,
};
