import { isRecord, share } from './share.ts';

/**
 * A change to plain data: a new primitive, a replacement wrapped in a one-element array, or nested patches by field or
 * index. This way a broker with 200 replicas is sent to the page as only the numbers that changed.
 */
export type Patch = string | number | boolean | null | readonly [unknown] | PatchOfParts;

interface PatchOfParts {
  readonly [part: string]: Patch;
}

type Parts = Readonly<Record<string, unknown>>;

/** Returns the patch from `previous` to `next`, or undefined if they are equal. Identical objects are not traversed. */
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

/** Applies a patch that was computed from data equal to `previous`. Unchanged parts keep their identity. */
export function applyPatch<T>(previous: T, patch: Patch): T {
  if (patch === null || typeof patch !== 'object') return patch as T;
  if (isReplacement(patch)) return share(previous, patch[0] as T);
  const next = (Array.isArray(previous) ? previous.slice() : { ...previous }) as Record<string, unknown>;
  for (const [part, inner] of Object.entries(patch)) next[part] = applyPatch(next[part], inner);
  return next as T;
}

function isReplacement(patch: readonly [unknown] | PatchOfParts): patch is readonly [unknown] {
  return Array.isArray(patch);
}
