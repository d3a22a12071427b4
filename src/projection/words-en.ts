const CONJUNCTION = new Intl.ListFormat('en-GB');

/** Returns a regular noun in the number that fits a count. */
export function nounFor(count: number, noun: string): string {
  return count === 1 ? noun : `${noun}s`;
}

/** Returns a count with its noun, such as `3 records`. */
export function pluralize(count: number, noun: string): string {
  return `${count} ${nounFor(count, noun)}`;
}

/** Lists items as `1, 2 and 3`. */
export function listWithAnd(items: readonly (number | string)[]): string {
  return CONJUNCTION.format(items.map(String));
}
