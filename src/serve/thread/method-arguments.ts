import { inspect } from 'node:util';
import { isObject, object } from '../../scenario/format/schema.ts';
import { METHODS, type MethodName } from '../run/methods.ts';
import { parseOptions, plainData } from '../run/parse-options.ts';

/** Receives a part of a call that has no effect, and what the method takes in its place. */
export type OnIgnored = (part: string, expected: string) => void;

/** These options often arrive as text: from the environment, or as the offsets of KafkaJS. */
const NUMERIC_OPTIONS = ['timeoutMs', 'fromOffset', 'limit'];

/**
 * Returns the arguments of a library call as data for the cluster's thread. Unlike the HTTP API, it drops the options and
 * further arguments that the method does not take, because programs share one object of options between methods.
 */
export function methodArguments(method: MethodName, args: readonly unknown[], onIgnored: OnIgnored): unknown[] {
  const { positional = {}, subject, options } = METHODS[method];
  const data = Object.entries(positional).map(([name, parser], i) => {
    const given = args[i];
    if (name === 'condition') return String(given);
    const value = isObject(given) && 'clientId' in given ? knownFields(given, ['clientId'], onIgnored) : given;
    return parseOptions(object({ [name]: parser }), { [name]: value })[name];
  });
  if (subject !== undefined) data.push(plainData(args[data.length]));
  if (options === undefined) return data;
  const [given, next] = args.slice(data.length);
  const names = Object.keys(options);
  if (isObject(given)) return [...data, knownFields(given, names, onIgnored)];
  // The callback of an array's `map` also receives an index and the array.
  if (given !== undefined && given !== null && !Array.isArray(next))
    onIgnored('options that are not an object', `{ ${names.join(', ')} }`);
  return data;
}

function knownFields(given: Readonly<Record<string, unknown>>, names: readonly string[], onIgnored: OnIgnored): object {
  for (const key of Object.keys(given))
    if (!names.includes(key)) onIgnored(`the key ${JSON.stringify(key)}`, `{ ${names.join(', ')} }`);
  const fields: Record<string, unknown> = {};
  for (const name of names) {
    const value = given[name] ?? null;
    if (value === null) continue;
    if (!NUMERIC_OPTIONS.includes(name)) fields[name] = value;
    else if (Number.isNaN(Number(value))) onIgnored(`${name}: ${inspect(value)}`, 'a number');
    else fields[name] = Number(value);
  }
  return fields;
}
