import { CUE_FIELDS } from './cue.ts';
import { isObject } from './schema.ts';

/** Returns whether an unvalidated scenario uses cues. */
export function hasCues(value: unknown): boolean {
  if (!isObject(value)) return false;
  const entries = [value, value['commands'], value['captions'], value['claims']].flat();
  return 'cues' in value || entries.some((entry) => isObject(entry) && CUE_FIELDS.some((field) => field in entry));
}
