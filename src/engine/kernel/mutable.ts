/**
 * A fresh copy that its creator may still modify before sharing it. Hot state is copied field by field (`copyX`) and
 * then modified, which is faster than an object spread in every JavaScript engine.
 */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * Assigns `fields` to a fresh copy and returns it. Copy hot values in one function only: each spread site creates its
 * own hidden class, and code that sees many of them stays slow.
 */
export function assignFields<T extends object>(copy: T, fields: Partial<T>): T {
  return Object.assign(copy, fields);
}
