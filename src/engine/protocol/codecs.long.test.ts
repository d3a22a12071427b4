import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DecodeError, ZERO_UUID, type MessageCodec } from './codec.ts';
import { ALL_MESSAGES } from './generated/all-messages.ts';
import { mergedSchemas, readSchemas } from './generate/merge-schemas.ts';
import { parseVersions, type FieldSchema, type MessageSchema } from './generate/schema.ts';
import { MAX_LONG } from '../kernel/units.ts';

/** Erases the types of the generated messages so that one test can cover them all. */
interface AnyMessage {
  readonly codec: MessageCodec<unknown>;
  readonly create: (fields?: object) => object;
}

const schemas = mergedSchemas();
const generated = ALL_MESSAGES as unknown as Readonly<Record<string, AnyMessage>>;

function messageOf(name: string): AnyMessage {
  const message = generated[name];
  if (message === undefined) throw new Error(`${name} was not generated`);
  return message;
}

type Structs = ReadonlyMap<string, readonly FieldSchema[]>;

function structsOf(schema: MessageSchema): Structs {
  const structs = new Map<string, readonly FieldSchema[]>();
  const collect = (fields: readonly FieldSchema[]): void => {
    for (const field of fields) {
      if (field.fields === undefined) continue;
      structs.set(field.type.replace('[]', ''), field.fields);
      collect(field.fields);
    }
  };
  for (const common of schema.commonStructs ?? []) {
    structs.set(common.name, common.fields);
    collect(common.fields);
  }
  collect(schema.fields);
  return structs;
}

const contains = (range: { readonly low: number; readonly high: number }, version: number): boolean =>
  range.low <= version && version <= range.high;
const property = (field: FieldSchema): string => field.name.charAt(0).toLowerCase() + field.name.slice(1);

/** Generates a batch with a valid length field and arbitrary contents, which the codecs do not inspect. */
const batch = fc.uint8Array({ minLength: 5, maxLength: 20 }).map((rest) => {
  const bytes = new Uint8Array(12 + rest.length);
  new DataView(bytes.buffer).setInt32(8, rest.length);
  bytes.set(rest, 12);
  return bytes;
});

function primitive(type: string): fc.Arbitrary<unknown> | null {
  switch (type) {
    case 'bool':
      return fc.boolean();
    case 'int8':
      return fc.integer({ min: -128, max: 127 });
    case 'int16':
      return fc.integer({ min: -32768, max: 32767 });
    case 'uint16':
      return fc.integer({ min: 0, max: 65535 });
    case 'int32':
      return fc.integer();
    case 'uint32':
      return fc.integer({ min: 0, max: 2 ** 32 - 1 });
    case 'int64':
      return fc.oneof({ weight: 5, arbitrary: fc.maxSafeInteger() }, { weight: 1, arbitrary: fc.constant(MAX_LONG) });
    case 'float64':
      return fc.double();
    case 'uuid':
      return fc.oneof(
        fc.constant(ZERO_UUID),
        fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes) => Buffer.from(bytes).toString('hex')),
      );
    case 'string':
      return fc.string({ unit: 'grapheme', maxLength: 12 });
    case 'bytes':
      return fc.uint8Array({ maxLength: 200 });
    case 'records':
      return fc.array(batch, { maxLength: 3 });
    default:
      return null;
  }
}

/** Generates values for the fields that exist in `version`. */
function fieldsOf(fields: readonly FieldSchema[], structs: Structs, version: number): fc.Arbitrary<object> {
  const present = fields.filter((field) => contains(parseVersions(field.versions), version));
  return fc.record(Object.fromEntries(present.map((field) => [property(field), valueOf(field, structs, version)])));
}

function valueOf(field: FieldSchema, structs: Structs, version: number): fc.Arbitrary<unknown> {
  const type = field.type.replace('[]', '');
  const one = primitive(type) ?? fieldsOf(structs.get(type) ?? [], structs, version);
  const value = field.type.startsWith('[]') ? fc.array(one, { maxLength: 3 }) : one;
  return contains(parseVersions(field.nullableVersions), version) ? fc.option(value, { nil: null, freq: 4 }) : value;
}

/** Asserts that `decoded` contains every input field, at any depth. */
function expectFields(decoded: unknown, provided: unknown): void {
  if (Array.isArray(provided)) {
    expect(Array.isArray(decoded) && decoded.length).toBe(provided.length);
    provided.forEach((item, i) => expectFields((decoded as unknown[])[i], item));
  } else if (provided instanceof Uint8Array)
    expect(decoded instanceof Uint8Array && Buffer.from(decoded).toString('hex')).toBe(
      Buffer.from(provided).toString('hex'),
    );
  else if (typeof provided === 'object' && provided !== null)
    for (const [key, value] of Object.entries(provided)) expectFields((decoded as Record<string, unknown>)[key], value);
  else expect(decoded).toStrictEqual(provided);
}

/** Fills the missing fields with the schema's defaults, recursively. */
function complete(fields: readonly FieldSchema[], provided: object, structs: Structs, defaults: object): object {
  const whole: Record<string, unknown> = { ...defaults };
  for (const field of fields) {
    const value = (provided as Record<string, unknown>)[property(field)];
    if (value === undefined) continue;
    const inner = structs.get(field.type.replace('[]', ''));
    if (inner === undefined || value === null) whole[property(field)] = value;
    else if (Array.isArray(value))
      whole[property(field)] = value.map((item: object) => complete(inner, item, structs, defaultsOf(inner, structs)));
    else whole[property(field)] = complete(inner, value, structs, defaultsOf(inner, structs));
  }
  return whole;
}

/** Reads the defaults from the schema, independently of the generator. */
function defaultsOf(fields: readonly FieldSchema[], structs: Structs): object {
  return Object.fromEntries(fields.map((field) => [property(field), defaultOf(field, structs)]));
}

function defaultOf(field: FieldSchema, structs: Structs): unknown {
  if (String(field.default) === 'null' && field.default !== null) return null;
  if (field.type.startsWith('[]')) return [];
  const inner = structs.get(field.type);
  if (inner !== undefined) return defaultsOf(inner, structs);
  if (field.type === 'bool') return String(field.default) === 'true';
  if (field.type === 'string') return field.default ?? '';
  if (field.type === 'uuid') return ZERO_UUID;
  if (field.type === 'bytes') return new Uint8Array(0);
  if (field.type === 'records') return null;
  return Number(field.default ?? 0);
}

/** Lists the untagged fields of one version in wire order. */
function layoutOf(fields: readonly FieldSchema[], structs: Structs, version: number): unknown[] {
  return fields
    .filter((field) => field.tag === undefined && contains(parseVersions(field.versions), version))
    .map((field) => {
      const inner = structs.get(field.type.replace('[]', ''));
      return [field.name, field.type, inner === undefined ? null : layoutOf(inner, structs, version)];
    });
}

describe('generated codecs', () => {
  test.each(['3.9', '4.4'] as const)('have the field layout of Kafka %s in each of its versions', (release) => {
    const own = readSchemas(release).filter(({ name, type }) => !name.includes('Share') && type !== 'coordinator-key');
    for (const schema of own) {
      const merged = schemas.filter(({ name }) => name === schema.name);
      const { low, high } = parseVersions(schema.validVersions);
      for (let version = low; version <= high; version++)
        expect(
          merged.map((one) => layoutOf(one.fields, structsOf(one), version)),
          `${schema.name} v${version}`,
        ).toEqual([layoutOf(schema.fields, structsOf(schema), version)]);
    }
  });

  test('cover every message in the schema, with its version range', () => {
    expect(Object.keys(generated)).toEqual(schemas.map((schema) => schema.name));
    for (const schema of schemas) {
      const { low, high } = parseVersions(schema.validVersions);
      expect(messageOf(schema.name).codec.validVersions).toEqual([low, high]);
    }
  });

  test("constructors fill in the schema's defaults", () => {
    for (const schema of schemas)
      expect(messageOf(schema.name).create(), schema.name).toStrictEqual(defaultsOf(schema.fields, structsOf(schema)));
  });

  test.each(schemas.map((schema) => [schema.name, schema] as const))(
    '%s round-trips at every version with an exact size',
    async (name, schema) => {
      const { codec } = messageOf(name);
      const structs = structsOf(schema);
      const [low, high] = codec.validVersions;
      for (let version = low; version <= high; version++) {
        await fc.assert(
          fc.property(fieldsOf(schema.fields, structs, version), (provided) => {
            const message = complete(schema.fields, provided, structs, defaultsOf(schema.fields, structs));
            const bytes = codec.encode(message, version);
            expect(codec.size(message, version)).toBe(bytes.length);
            const decoded = codec.decode(bytes, version);
            expectFields(decoded, provided);
            expect(Buffer.from(codec.encode(decoded, version)).equals(bytes)).toBe(true);
          }),
          { numRuns: 8 },
        );
      }
    },
  );

  test.each(schemas.map((schema) => [schema.name, schema] as const))(
    '%s either decodes or throws DecodeError when truncated or corrupt',
    async (name, schema) => {
      const { codec } = messageOf(name);
      const structs = structsOf(schema);
      const [, version] = codec.validVersions;
      await fc.assert(
        fc.property(
          fieldsOf(schema.fields, structs, version),
          fc.nat(),
          fc.integer({ min: 1, max: 255 }),
          (provided, at, flip) => {
            const bytes = codec.encode(
              complete(schema.fields, provided, structs, defaultsOf(schema.fields, structs)),
              version,
            );
            if (bytes.length === 0) return;
            expect(() => codec.decode(bytes.subarray(0, at % bytes.length), version)).toThrow(DecodeError);
            const damaged = bytes.slice();
            const place = at % bytes.length;
            damaged[place] = (damaged[place] ?? 0) ^ flip;
            try {
              codec.decode(damaged, version);
            } catch (error) {
              expect(error).toBeInstanceOf(DecodeError);
            }
          },
        ),
        { numRuns: 12 },
      );
    },
  );
});
