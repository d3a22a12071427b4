import { listWithAnd } from '../../words-en.ts';

/** A headline has room for this many names. */
const MAX_NAMES = 2;

/** Capitalizes a phrase, unless it starts with a name such as `producer-1`. */
export function capitalized(phrase: string): string {
  return phrase.replace(
    /^(?:broker|controller|the|topic|group|every) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
}

export function machines(names: readonly string[]): string {
  return names.length > MAX_NAMES ? `${names.length} machines` : listWithAnd(names);
}

export function partitions(keys: readonly string[]): string {
  return keys.length > MAX_NAMES ? `${keys.length} partitions` : listWithAnd(keys);
}

/** Starts a sentence with machines and the verb form that agrees with them. */
export function subjectWith(names: readonly string[], singular: string, plural: string): string {
  return `${capitalized(machines(names))} ${names.length === 1 ? singular : plural}`;
}

/** Starts a sentence with partitions and the verb form that agrees with them. */
export function partitionsWith(keys: readonly string[], singular: string, plural: string): string {
  return `${partitions(keys)} ${keys.length === 1 ? singular : plural}`;
}
