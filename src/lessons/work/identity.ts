import { object, text, type ParsedBy } from '../../scenario/format/schema.ts';
import { MAX_NAME_CHARS } from '../results/result-link.ts';

export const identityParser = object({
  name: text({ max: MAX_NAME_CHARS }),
  studentNumber: text({ max: MAX_NAME_CHARS }),
});

/** What a learner has typed about themselves. It separates work, and proves nothing. */
export type Identity = ParsedBy<typeof identityParser>;

export const UNNAMED: Identity = { name: '', studentNumber: '' };

/** Returns a text that is equal for two identities of one learner: the student number, or else the name. */
export function identityKey({ name, studentNumber }: Identity): string {
  const number = normalized(studentNumber);
  // Several learners may type "N/A" or "0".
  return /[1-9]/.test(number) ? `number ${number}` : `name ${normalized(name)} ${number}`;
}

export function isSameLearner(a: Identity, b: Identity): boolean {
  return identityKey(a) === identityKey(b);
}

export function isUnnamed(identity: Identity): boolean {
  return isSameLearner(identity, UNNAMED);
}

function normalized(typed: string): string {
  return typed.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '');
}
