import { say, span } from './sentence.ts';

/** English sentences about the result of a command. */
export const commandResultEn = {
  commandRejected: (error: string) => say`The command was rejected: ${span('out', error)}.`,
};
