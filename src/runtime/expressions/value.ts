/** The value of an expression. Null means unknown, and no comparison with it is true. */
export type Value = Scalar | readonly Scalar[] | null;
export type Scalar = number | string | boolean;

export function isList(value: Value): value is readonly Scalar[] {
  return Array.isArray(value);
}

/** Compares two values. Lists are equal if they have the same items in the same order. */
export function isEqual(a: Value, b: Value): boolean {
  if (isList(a) && isList(b)) return a.length === b.length && a.every((item, i) => item === b[i]);
  return a === b;
}
