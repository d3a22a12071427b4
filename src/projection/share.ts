/**
 * Structural sharing for plain data. Returns `next` with every part that is deeply equal to its counterpart in
 * `previous` replaced by that counterpart, so that unchanged parts keep their identity even after a structured clone.
 * Returns `next` itself if nothing can be shared.
 */
export function share<T>(previous: T | undefined, next: T): T {
  if (Object.is(previous, next) || typeof next !== 'object' || previous === undefined) return next;
  if (Array.isArray(previous) && Array.isArray(next)) return shareLists(previous, next) as T;
  if (isRecord(previous) && isRecord(next)) return shareRecords(previous, next) as T;
  return next;
}

function shareLists(previous: readonly unknown[], next: readonly unknown[]): readonly unknown[] {
  let same = previous.length === next.length;
  let shared: unknown[] | null = null;
  let known: ReadonlySet<unknown> | null = null;
  for (let i = 0; i < next.length; i++) {
    if (Object.is(previous[i], next[i])) continue;
    // An item that only moved to another index keeps its identity.
    known ??= new Set(previous);
    const retained = known.has(next[i]) ? next[i] : share(previous[i], next[i]);
    if (!Object.is(retained, previous[i])) same = false;
    if (!Object.is(retained, next[i])) (shared ??= next.slice())[i] = retained;
  }
  return same ? previous : (shared ?? next);
}

type PlainRecord = Readonly<Record<string, unknown>>;

function shareRecords(previous: PlainRecord, next: PlainRecord): PlainRecord {
  const keys = Object.keys(next);
  let same = true;
  let shared: Record<string, unknown> | null = null;
  for (const key of keys) {
    const value = next[key];
    const before = previous[key];
    if (Object.is(before, value)) continue;
    const retained = share(before, value);
    if (!Object.is(retained, before)) same = false;
    if (!Object.is(retained, value)) (shared ??= { ...next })[key] = retained;
  }
  return same && keys.length === Object.keys(previous).length ? previous : (shared ?? next);
}

/** Returns whether a value is an object other than an array. */
export function isRecord(value: unknown): value is PlainRecord {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
