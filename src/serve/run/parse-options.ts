import { types } from 'node:util';
import { isObject, parseWith, type Parser } from '../../scenario/format/schema.ts';
import { ClusterError } from './api.ts';

/** Validates an object of options, and throws a `ClusterError` that names an invalid one. */
export function parseOptions<T>(parser: Parser<T>, options: unknown): T {
  const parsed = parseWith(parser, plainData(options));
  if (parsed.ok) return parsed.value;
  throw new ClusterError(`${parsed.path === '' ? 'options' : parsed.path}: ${parsed.reason}`);
}

/** Copies a value without the properties that are `undefined`, which mean the default. A Map or a Proxy becomes an object. */
export function plainData(value: unknown): unknown {
  // The error for a function that cannot be sent to a thread quotes its source, which a bound function does not have.
  if (typeof value === 'function') return value.bind(undefined);
  if (Array.isArray(value)) return value.map(plainData);
  if (types.isMap(value)) return plainData(Object.fromEntries(value));
  if (!isObject(value) || types.isUint8Array(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]) => (item === undefined ? [] : [[name, plainData(item)]])),
  );
}
