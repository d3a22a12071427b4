import { assert } from '../kernel/assert.ts';
import {
  DecodeError,
  newReader,
  readArrayLength,
  readBool,
  readFloat64,
  readInt16,
  readInt32,
  readInt8,
  readNullableBytes,
  readNullableString,
  readTags,
  readUint16,
  readUint32,
  readUnsignedVarint,
  type Reader,
} from './codec.ts';
import { CONTROL_FORMATS, METADATA_FORMATS } from './generated/metadata-formats.ts';
import type { FieldFormat, MessageFormat, RecordFormat } from './message-format.ts';
import { base64Encode } from '../kernel/base64.ts';

/** A record of a metadata log or snapshot as `kafka-dump-log --cluster-metadata-decoder` shows it. */
export interface MetadataJson {
  /** A MetadataRecordType such as `TOPIC_RECORD`, or a ControlRecordType such as `LEADER_CHANGE`. */
  readonly type: string;
  readonly version: number;
  /** The fields as JSON text, which keeps 64-bit integers exact. */
  readonly data: string;
}

const FRAME_VERSION = 1;

/** Decodes the value of any metadata record (MetadataRecordSerde). Throws `DecodeError` with Kafka's message. */
export function metadataRecordJson(value: Uint8Array): MetadataJson {
  const reader = newReader(value);
  const frameVersion = readFrameField(reader, 'frame version');
  if (frameVersion === 0)
    throw new DecodeError(
      'Could not deserialize metadata record with frame version 0. Note that upgrades from the preview release of KRaft in 2.8 to newer versions are not supported.',
    );
  if (frameVersion !== FRAME_VERSION)
    throw new DecodeError(
      `Could not deserialize metadata record due to unknown frame version ${frameVersion}(only frame version ${FRAME_VERSION} is supported)`,
    );
  const typeId = readFrameField(reader, 'type');
  const version = readFrameField(reader, 'version');
  const format = METADATA_FORMATS[typeId];
  if (format === undefined)
    throw new DecodeError(`org.apache.kafka.common.errors.UnsupportedVersionException: Unknown metadata id ${typeId}`);
  const data = withMessage(`Failed to deserialize record with type ${typeId}`, () =>
    recordJson(reader, format, version),
  );
  if (reader.at < value.length)
    throw new DecodeError(`Found ${value.length - reader.at} byte(s) of garbage after ${typeId}`);
  return { type: format.name.replaceAll(/(?<=.)(?=[A-Z])/g, '_').toUpperCase(), version, data };
}

/** The control records of Raft by their ControlRecordType id. */
const CONTROL_TYPES: Readonly<Record<number, { readonly type: string; readonly format: RecordFormat }>> = {
  2: { type: 'LEADER_CHANGE', format: CONTROL_FORMATS.LeaderChangeMessage },
  3: { type: 'SNAPSHOT_HEADER', format: CONTROL_FORMATS.SnapshotHeaderRecord },
  4: { type: 'SNAPSHOT_FOOTER', format: CONTROL_FORMATS.SnapshotFooterRecord },
  5: { type: 'KRAFT_VERSION', format: CONTROL_FORMATS.KRaftVersionRecord },
  6: { type: 'KRAFT_VOTERS', format: CONTROL_FORMATS.VotersRecord },
};

/**
 * Decodes a record of a control batch (ControlRecordUtils). Returns null if its key names no control record of Raft, and
 * throws `DecodeError` if it is malformed.
 */
export function controlRecordJson(key: Uint8Array, value: Uint8Array): MetadataJson | null {
  const control = CONTROL_TYPES[readInt16(newReader(key.subarray(2)))];
  if (control === undefined) return null;
  const version = readInt16(newReader(value));
  return { type: control.type, version, data: recordJson(newReader(value), control.format, version) };
}

function readFrameField(reader: Reader, name: string): number {
  const value = withMessage(`Error while reading ${name}`, () => readUnsignedVarint(reader));
  if (value > 0x7fff) throw new DecodeError(`Value for ${name} was too large.`);
  return value;
}

function withMessage<T>(message: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof DecodeError ? new DecodeError(message) : error;
  }
}

interface Encoding {
  readonly version: number;
  readonly flexible: boolean;
}

/** Decodes a message into the text that Kafka's generated JSON converters write. */
export function recordJson(reader: Reader, { fields, flexibleFrom }: MessageFormat, version: number): string {
  return structJson(reader, fields, { version, flexible: flexibleFrom !== null && version >= flexibleFrom });
}

/** Writes the fields in schema order. A tagged field is in the JSON only if it is in the bytes. */
function structJson(reader: Reader, allFields: readonly FieldFormat[], encoding: Encoding): string {
  const { version } = encoding;
  const fields = allFields.filter(({ from, to }) => from <= version && version <= to);
  const isTagged = ({ taggedFrom }: FieldFormat): boolean => taggedFrom !== undefined && taggedFrom <= version;
  const values = fields.map((field) => (isTagged(field) ? null : fieldJson(reader, field, encoding)));
  if (encoding.flexible)
    readTags(reader, (tag, part) => {
      for (const [i, field] of fields.entries())
        if (field.tag === tag && isTagged(field)) values[i] = fieldJson(part, field, encoding);
    });
  const members = fields.flatMap(({ name }, i) =>
    values[i] === null ? [] : [`"${name.charAt(0).toLowerCase()}${name.slice(1)}":${values[i]}`],
  );
  return `{${members.join(',')}}`;
}

function fieldJson(reader: Reader, field: FieldFormat, encoding: Encoding): string {
  if (field.isArray !== true) return elementJson(reader, field, encoding);
  const length = readArrayLength(reader, encoding.flexible);
  return length < 0 ? 'null' : `[${Array.from({ length }, () => elementJson(reader, field, encoding)).join(',')}]`;
}

function elementJson(reader: Reader, field: FieldFormat, encoding: Encoding): string {
  if (field.fields !== undefined)
    return field.isOptional === true && readInt8(reader) <= 0 ? 'null' : structJson(reader, field.fields, encoding);
  switch (field.type) {
    case 'bool':
      return String(readBool(reader));
    case 'int8':
      return String(readInt8(reader));
    case 'int16':
      return String(readInt16(reader));
    case 'uint16':
      return String(readUint16(reader));
    case 'int32':
      return String(readInt32(reader));
    case 'int64':
      return String((BigInt(readInt32(reader)) << 32n) + BigInt(readUint32(reader)));
    case 'float64':
      return doubleJson(readFloat64(reader));
    case 'uuid':
      return uuidJson(reader);
    case 'string':
      // Jackson writes the escapes of control characters in upper case.
      return JSON.stringify(readNullableString(reader, encoding.flexible)).replaceAll(
        /\\(?:u([\da-f]{4})|.)/g,
        (escape, hex?: string) => (hex === undefined ? escape : `\\u${hex.toUpperCase()}`),
      );
    default: {
      assert(field.type === 'bytes', `a type that metadata records use, got ${field.type}`);
      const bytes = readNullableBytes(reader, encoding.flexible);
      return bytes === null ? 'null' : `"${base64Encode(bytes)}"`;
    }
  }
}

/** Formats a number like Java's Double.toString. */
function doubleJson(value: number): string {
  if (!Number.isFinite(value)) return `"${value}"`;
  const isPlain = value === 0 || (Math.abs(value) >= 1e-3 && Math.abs(value) < 1e7);
  const [digits = '', exponent] = (isPlain ? String(value) : value.toExponential()).split('e');
  return `${digits.includes('.') ? digits : `${digits}.0`}${exponent === undefined ? '' : `E${Number(exponent)}`}`;
}

/** Formats a UUID like Uuid.toString, in URL-safe Base64 without padding. */
function uuidJson(reader: Reader): string {
  const text = base64Encode(Uint8Array.from({ length: 16 }, () => readInt8(reader)));
  return `"${text.slice(0, -2).replaceAll('+', '-').replaceAll('/', '_')}"`;
}
