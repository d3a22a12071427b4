/** What an expression about a run comes to. Null: it cannot be established, and no comparison with it holds. */
export type Value = Scalar | readonly Scalar[] | null;
export type Scalar = number | string | boolean;

export function isList(value: Value): value is readonly Scalar[] {
  return Array.isArray(value);
}

/** Lists are equal when they have the same items in the same order. */
export function isEqual(a: Value, b: Value): boolean {
  if (isList(a) && isList(b)) return a.length === b.length && a.every((item, i) => item === b[i]);
  return a === b;
}
