import { base64Decode, base64Encode } from '../../engine/kernel/base64.ts';

/**
 * Extends JSON with the other values that views contain: bytes, big integers, `undefined`, NaN and the infinities. Each becomes an
 * object whose only key is `TAG`. An object that has that key itself, such as a user's config, is tagged too.
 */
const TAG = '$';

type Tagged =
  | readonly ['bytes', string]
  | readonly ['number' | 'bigint', string]
  | readonly ['undefined']
  | readonly ['entries', readonly (readonly [string, unknown])[]];

/** Returns the JSON text of plain data. Throws for a class instance such as a `Map`, which JSON would silently empty. */
export function toTaggedJson(value: unknown): string {
  return JSON.stringify(value, function replace(this: Readonly<Record<string, unknown>>, key) {
    // The second argument of a replacer is the result of `toJSON`, which a Node buffer has.
    const original = this[key];
    const tagged = tagOf(original);
    return tagged === null ? original : { [TAG]: tagged };
  });
}

export function fromTaggedJson(text: string): unknown {
  return untag(JSON.parse(text));
}

function tagOf(value: unknown): Tagged | null {
  if (value === undefined) return ['undefined'];
  if (typeof value === 'bigint') return ['bigint', String(value)];
  if (typeof value === 'number') return Number.isFinite(value) ? null : ['number', String(value)];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  if (value instanceof Uint8Array) return ['bytes', base64Encode(value)];
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    throw new TypeError(`expected plain data, got a ${value.constructor.name}`);
  return Object.hasOwn(value, TAG) ? ['entries', Object.entries(value)] : null;
}

function untag(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(untag);
  if (!(TAG in value)) return untagEntries(Object.entries(value));
  const tagged = value[TAG] as Tagged;
  switch (tagged[0]) {
    case 'bytes':
      return base64Decode(tagged[1]);
    case 'number':
      return Number(tagged[1]);
    case 'bigint':
      return BigInt(tagged[1]);
    case 'undefined':
      return undefined;
    case 'entries':
      return untagEntries(tagged[1]);
  }
}

function untagEntries(entries: readonly (readonly [string, unknown])[]): unknown {
  return Object.fromEntries(entries.map(([key, value]) => [key, untag(value)]));
}
