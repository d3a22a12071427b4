/** Thrown for a bug in the engine, never for an error that a real cluster can encounter. */
export class AssertionError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'AssertionError';
  }
}

/** Throws `AssertionError` unless `condition` holds. The message says what was expected. */
export function assert(condition: boolean, expected: string): asserts condition {
  if (!condition) throw new AssertionError(`expected ${expected}`);
}

/** Returns the value, or throws `AssertionError` if it is null or undefined. */
export function required<T>(value: T | undefined | null, expected: string): T {
  if (value === undefined || value === null) throw new AssertionError(`expected ${expected}`);
  return value;
}

/** Makes a switch over a union exhaustive, and throws if it is ever reached. */
export function unreachable(value: never): never {
  throw new AssertionError(`no other case, got ${JSON.stringify(value)}`);
}
