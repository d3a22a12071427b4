import * as v from 'valibot';

/**
 * Valibot schemas with the error messages that users read. Nothing is coerced and an unknown field is an error, so no
 * input is silently dropped.
 */
export type Parser<T> = v.GenericSchema<unknown, T>;
export type ParsedBy<P> = P extends Parser<infer T> ? T : never;

export type Parsed<T> = { readonly ok: true; readonly value: T } | ParseFailure;

export interface ParseFailure {
  readonly ok: false;
  /** The location of the error, such as `commands[2].command.machine`. It is empty for the whole value. */
  readonly path: string;
  readonly reason: string;
}

const UNQUOTED_TYPES: Readonly<Record<string, string>> = { string: 'text', number: 'a number' };

export function parseFailure(path: string, reason: string): ParseFailure {
  return { ok: false, path, reason };
}

/** Validates a value and returns it, or its first error. `root` is the path of the value itself. */
export function parseWith<T>(parser: Parser<T>, value: unknown, root = ''): Parsed<T> {
  const result = v.safeParse(parser, value, { abortEarly: true });
  if (result.success) return { ok: true, value: result.output };
  const [{ path = [], message }] = result.issues;
  return parseFailure(path.reduce(appendStep, root), message);
}

function appendStep(path: string, { type, key }: v.IssuePathItem): string {
  if (type === 'array') return `${path}[${key}]`;
  if (type !== 'unknown') return fieldPath(path, String(key));
  // A step of type `unknown` is the relative path that a check of `refine` returned.
  return path === '' || String(key).startsWith('[') ? `${path}${String(key)}` : `${path}.${String(key)}`;
}

export function expected(what: string): (issue: { readonly input: unknown }) => string {
  return ({ input }) => `expected ${what}, got ${kindOf(input)}`;
}

/** Like `expected`, but names only the type of a text or number, for places in which it could be a password. */
function expectedType(what: string): (issue: { readonly input: unknown }) => string {
  return ({ input }) => `expected ${what}, got ${UNQUOTED_TYPES[typeof input] ?? kindOf(input)}`;
}

export function text({ min = 0, max }: { readonly min?: number; readonly max: number }): Parser<string> {
  return v.pipe(
    v.string(expectedType('text')),
    v.minLength(min, 'must not be empty'),
    v.maxLength(max, ({ input }) => `is ${input.length} characters long; at most ${max} are allowed`),
  );
}

interface NumberLimits {
  readonly min: number;
  readonly max: number;
}

export function integer({ min, max }: NumberLimits): Parser<number> {
  const [notInteger, outOfRange] = [expected('an integer'), expected(`${min} to ${max}`)];
  return v.pipe(v.number(notInteger), v.integer(notInteger), v.minValue(min, outOfRange), v.maxValue(max, outOfRange));
}

export function real({ min, max }: NumberLimits): Parser<number> {
  const outOfRange = expected(`${min} to ${max}`);
  return v.pipe(v.number(expected('a number')), v.minValue(min, outOfRange), v.maxValue(max, outOfRange));
}

export const flag: Parser<boolean> = v.boolean(expected('true or false'));

/** Binary data, as base64 text or as a `Uint8Array`. Text is not decoded, so that the value can be saved as JSON again. */
export function bytes(maxBytes: number): Parser<Uint8Array | string> {
  const tooLong = `is longer than ${maxBytes} bytes`;
  const base64 = v.pipe(
    v.string(expected('base64 text')),
    v.maxLength(4 * Math.ceil(maxBytes / 3), tooLong),
    v.check((value) => value.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(value), 'is not valid base64'),
  );
  const array = v.custom<Uint8Array>((value) => (value as Uint8Array).length <= maxBytes, tooLong);
  return selected<Uint8Array | string>([base64], (value) => (value instanceof Uint8Array ? array : base64));
}

export function oneOf<const T extends readonly (string | number)[]>(...allowed: T): Parser<T[number]> {
  return v.picklist(allowed, expected(allowed.map((one) => JSON.stringify(one)).join(' or ')));
}

export function nullable<T>(parser: Parser<T>): Parser<T | null> {
  return v.nullable(parser);
}

export type Optional<T> = v.ExactOptionalSchema<Parser<T>, undefined>;

export function optional<T>(parser: Parser<T>): Optional<T> {
  return v.exactOptional(parser);
}

export function list<T>(parser: Parser<T>, maxItems: number, minItems = 0): Parser<readonly T[]> {
  return v.pipe(
    v.array(parser, expectedType('a list')),
    v.minLength(minItems, ({ input }) => `has ${input.length} items; at least ${minItems} are needed`),
    v.maxLength(maxItems, ({ input }) => `has ${input.length} items; at most ${maxItems} are allowed`),
  );
}

/** Unlike Valibot's object schemas, this one rejects arrays. */
const anyObject = v.custom<Readonly<Record<string, unknown>>>(isObject, expectedType('an object'));

/** An object with arbitrary keys. It is validated as a map, because `v.record` drops keys such as `constructor`. */
export function record<T>(parser: Parser<T>, maxEntries: number): Parser<Readonly<Record<string, T>>> {
  const isValidKey = (key: string): boolean => key.length > 0 && key.length <= 300;
  return v.pipe(
    anyObject,
    v.maxEntries(maxEntries, ({ received }) => `has ${received} entries; at most ${maxEntries} are allowed`),
    v.check((value) => Object.keys(value).every(isValidKey), 'has a name that is empty or longer than 300 characters'),
    v.transform((value) => new Map(Object.entries(value))),
    v.map(v.string(), parser),
    v.transform((entries) => Object.fromEntries(entries)),
  );
}

/** An object with exactly these fields. An unknown field is reported first, because it is usually a misspelled one. */
export function object<Entries extends v.ObjectEntries>(
  entries: Entries,
): Parser<Readonly<v.InferOutput<v.StrictObjectSchema<Entries, string>>>> {
  const withKnownFields = refine(anyObject, (value) => {
    const unknown = Object.keys(value).find((name) => !Object.hasOwn(entries, name));
    if (unknown === undefined) return null;
    return {
      path: fieldPath('', unknown),
      reason: `is not a valid field; valid fields: ${Object.keys(entries).join(', ')}`,
    };
  });
  return v.pipe(
    withKnownFields as Parser<unknown>,
    v.strictObject(entries, 'is missing') as Parser<v.InferOutput<v.StrictObjectSchema<Entries, string>>>,
  );
}

/** An object whose `tag` field selects one of several schemas. `what` names it in error messages. */
export function tagged<Parsers extends Readonly<Record<string, Parser<unknown>>>>(
  what: string,
  parsers: Parsers,
  tag: 'type' | 'kind' = 'type',
): Parser<ParsedBy<Parsers[keyof Parsers]>> {
  const unknownTag = refine(
    v.custom<Readonly<Record<string, unknown>>>(isObject, expectedType(what)),
    ({ [tag]: name }) => ({
      path: tag,
      reason:
        typeof name === 'string'
          ? `there is no ${what.replace(/^an? /, '')} named ${shown(name)}`
          : expected(`the name of ${what}`)({ input: name }),
    }),
  );
  return selected(Object.values(parsers), (value) => {
    const name = isObject(value) ? value[tag] : undefined;
    return (typeof name === 'string' && Object.hasOwn(parsers, name) ? parsers[name] : undefined) ?? unknownTag;
  }) as Parser<ParsedBy<Parsers[keyof Parsers]>>;
}

/** A value that is validated by one schema if it is a string, and by another otherwise. */
export function textOr<Text, Other>(forText: Parser<Text>, other: Parser<Other>): Parser<Text | Other> {
  return selected<Text | Other>([forText, other], (value) => (typeof value === 'string' ? forText : other));
}

/** A union whose option is selected before validation, so that an error describes that option alone. */
function selected<T>(options: readonly Parser<T>[], select: (value: unknown) => Parser<T>): Parser<T> {
  return Object.assign(v.lazy(select), { options });
}

/** Adds a check to a schema. The check returns a path relative to the value and a reason, or null if it passes. */
export function refine<T>(
  parser: Parser<T>,
  check: (value: T) => { readonly path: string; readonly reason: string } | null,
): Parser<T> {
  return v.pipe(
    parser,
    v.rawCheck(({ dataset, addIssue }) => {
      const error = dataset.typed && dataset.issues === undefined ? check(dataset.value) : null;
      if (error === null) return;
      const step = {
        type: 'unknown',
        origin: 'value',
        input: dataset.value,
        key: error.path,
        value: undefined,
      } as const;
      addIssue({ message: error.reason, path: error.path === '' ? undefined : [step] });
    }),
  );
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function fieldPath(path: string, name: string): string {
  const plain = /^[A-Za-z_][A-Za-z0-9_]*$/.test(name);
  const step = plain ? name : `[${shown(name)}]`;
  return path === '' || !plain ? `${path}${step}` : `${path}.${step}`;
}

function kindOf(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'an object';
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return shown(value);
  return typeof value;
}

/** Formats a primitive for an error message. Objects are excluded, because untrusted ones can be arbitrarily deep. */
export function shown(value: string | number | boolean): string {
  const json = JSON.stringify(value);
  return json.length <= 60 ? json : `${json.slice(0, 57)}...`;
}
