import { isRecord, share } from './share.ts';

/**
 * How plain data became other plain data: the new value, in a list of its own unless it is a primitive, or what changed in it by field or index.
 * A broker of 200 replicas crosses to the page as the few numbers that moved.
 */
export type Patch = string | number | boolean | null | readonly [unknown] | PatchOfParts;

interface PatchOfParts {
  readonly [part: string]: Patch;
}

type Parts = Readonly<Record<string, unknown>>;

/** Undefined when both are equal. Parts that are the same object are not looked into. */
export function patchOf(previous: unknown, next: unknown): Patch | undefined {
  if (Object.is(previous, next)) return undefined;
  if (next === null || typeof next === 'string' || typeof next === 'number' || typeof next === 'boolean') return next;
  if (Array.isArray(previous) && Array.isArray(next) && previous.length === next.length)
    return patchOfItems(previous, next);
  return isRecord(previous) && isRecord(next) ? patchOfFields(previous, next) : [next];
}

function patchOfItems(previous: readonly unknown[], next: readonly unknown[]): Patch | undefined {
  let parts: Record<string, Patch> | undefined;
  for (let i = 0; i < next.length; i++) {
    const patch = patchOf(previous[i], next[i]);
    if (patch !== undefined) (parts ??= {})[i] = patch;
  }
  return parts;
}

function patchOfFields(previous: Parts, next: Parts): Patch | undefined {
  const fields = Object.keys(next);
  if (fields.length !== Object.keys(previous).length) return [next];
  let parts: Record<string, Patch> | undefined;
  for (const field of fields) {
    if (!Object.hasOwn(previous, field)) return [next];
    const patch = patchOf(previous[field], next[field]);
    if (patch !== undefined) (parts ??= {})[field] = patch;
  }
  return parts;
}

/** The data after a patch that was made from data equal to `previous`. What did not change is the same object as before. */
export function patched<T>(previous: T, patch: Patch): T {
  if (patch === null || typeof patch !== 'object') return patch as T;
  if (isWhole(patch)) return share(previous, patch[0] as T);
  const next = (Array.isArray(previous) ? previous.slice() : { ...previous }) as Record<string, unknown>;
  for (const [part, inner] of Object.entries(patch)) next[part] = patched(next[part], inner);
  return next as T;
}

function isWhole(patch: readonly [unknown] | PatchOfParts): patch is readonly [unknown] {
  return Array.isArray(patch);
}
