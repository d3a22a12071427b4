import { required } from '../../../engine/kernel/assert.ts';
import type { Codecs } from '../../../engine/kernel/codecs.ts';
import {
  newReader,
  readArrayLength,
  readBool,
  readFloat64,
  readInt16,
  readInt32,
  readInt8,
  readNullableBytes,
  readNullableString,
  readUint16,
  readUnsignedVarint,
  readUuid,
  type Reader,
} from '../../../engine/protocol/codec.ts';
import { uuidToBase64 } from '../../../engine/log/partition-metadata.ts';
import { errorName } from '../../../engine/protocol/errors.ts';
import { responseHeaderVersion, requestHeaderVersion } from '../../../engine/protocol/frames.ts';
import { API_KEYS } from '../../../engine/protocol/generated/apis.ts';
import { MESSAGE_FORMATS } from '../../../engine/protocol/generated/message-formats.ts';
import type { FieldFormat, MessageFormat } from '../../../engine/protocol/message-format.ts';
import type { RequestFrame, ResponseFrame } from '../../../engine/protocol/wire.ts';
import { logSpans } from '../../files/log-spans.ts';
import type { FileSpan } from '../../files/span.ts';
import { group, leaf } from './message-span.ts';

/** Splits an encoded request or response into labelled spans, using Kafka's message schemas. */
export function kafkaSpans(
  bytes: Uint8Array,
  frame: RequestFrame | ResponseFrame,
  codecs: Codecs,
): readonly FileSpan[] {
  const { api, version, kind } = frame;
  const reader = newReader(bytes);
  const length = readInt32(reader);
  const [headerName, headerVersion] =
    kind === 'request'
      ? (['RequestHeader', requestHeaderVersion(api, version)] as const)
      : (['ResponseHeader', responseHeaderVersion(api, version)] as const);
  const header = new StructReader(reader, formatOf(headerName), headerVersion, codecs).fields();
  const body = new StructReader(
    reader,
    formatOf(`${api}${kind === 'request' ? 'Request' : 'Response'}`),
    version,
    codecs,
  ).fields();
  return [leaf({ from: 0, to: 4 }, 'Length', String(length)), ...header, ...body];
}

function formatOf(name: string): MessageFormat {
  return required(MESSAGE_FORMATS[name], `the format of ${name}`);
}

/** The name that Kafka's protocol guide uses for the tagged fields of a flexible version. */
const TAGGED = '_tagged_fields';

class StructReader {
  private readonly reader: Reader;
  private readonly format: MessageFormat;
  private readonly version: number;
  private readonly codecs: Codecs;
  private readonly isFlexible: boolean;

  constructor(reader: Reader, format: MessageFormat, version: number, codecs: Codecs) {
    this.reader = reader;
    this.format = format;
    this.version = version;
    this.codecs = codecs;
    this.isFlexible = format.flexibleFrom !== null && version >= format.flexibleFrom;
  }

  fields(): readonly FileSpan[] {
    return this.struct(this.format.fields);
  }

  private struct(fields: readonly FieldFormat[]): readonly FileSpan[] {
    const { version } = this;
    const spans = fields
      .filter(
        (field) =>
          version >= field.from &&
          version <= field.to &&
          !(field.taggedFrom !== undefined && version >= field.taggedFrom),
      )
      .map((field) => this.field(field));
    return this.isFlexible ? [...spans, this.tagged(fields)] : spans;
  }

  private tagged(fields: readonly FieldFormat[]): FileSpan {
    const { reader } = this;
    const from = reader.at;
    const count = readUnsignedVarint(reader);
    if (count === 0) return leaf({ from, to: reader.at }, TAGGED, '0');
    const children: FileSpan[] = [leaf({ from, to: reader.at }, 'count', String(count))];
    for (let i = 0; i < count; i++) {
      const at = reader.at;
      const tag = readUnsignedVarint(reader);
      const end = readUnsignedVarint(reader) + reader.at;
      children.push(leaf({ from: at, to: reader.at }, 'tag', `${tag}, ${end - reader.at} B`));
      const known = fields.find((field) => field.tag === tag);
      if (known === undefined) {
        children.push(leaf({ from: reader.at, to: end }, 'unknown', `${end - reader.at} B`));
        reader.at = end;
      } else children.push(this.field(known));
    }
    return group({ from, to: reader.at }, TAGGED, children, count);
  }

  private field(field: FieldFormat): FileSpan {
    const { reader } = this;
    const from = reader.at;
    if (field.isArray === true) return this.list(field, from);
    if (field.fields !== undefined) {
      if (field.isOptional === true && readInt8(reader) < 0) return leaf({ from, to: reader.at }, field.name, 'null');
      const mark = field.isOptional === true ? [leaf({ from, to: reader.at }, 'isPresent', '1')] : [];
      const children = [...mark, ...this.struct(field.fields)];
      return group({ from, to: reader.at }, field.name, children);
    }
    if (field.type === 'records') return this.records(field, from);
    const value = this.primitive(field);
    return leaf({ from, to: reader.at }, field.name, value);
  }

  private list(field: FieldFormat, from: number): FileSpan {
    const { reader } = this;
    const count = readArrayLength(reader, this.isFlexible);
    if (count < 0) return leaf({ from, to: reader.at }, field.name, 'null');
    if (field.fields === undefined) {
      const items: string[] = [];
      for (let i = 0; i < count; i++) items.push(this.primitive(field));
      return leaf({ from, to: reader.at }, field.name, `[${items.join(', ')}]`);
    }
    const children: FileSpan[] = [leaf({ from, to: reader.at }, 'count', String(count))];
    for (let i = 0; i < count; i++) {
      const at = reader.at;
      const item = this.struct(field.fields);
      // A single item needs no index label.
      if (count === 1) children.push(...item);
      else children.push(group({ from: at, to: reader.at }, `[${i}]`, item));
    }
    return group({ from, to: reader.at }, field.name, children, count);
  }

  private records(field: FieldFormat, from: number): FileSpan {
    const { reader } = this;
    const content = readNullableBytes(reader, this.isFlexible);
    if (content === null) return leaf({ from, to: reader.at }, field.name, 'null');
    const at = reader.at - content.length;
    const { spans } = logSpans(content, at, this.codecs);
    return group({ from, to: reader.at }, field.name, [
      leaf({ from, to: at }, 'length', String(content.length)),
      ...spans,
    ]);
  }

  private primitive({ name, type }: FieldFormat): string {
    const { reader } = this;
    switch (type) {
      case 'bool':
        return String(readBool(reader));
      case 'int8':
        return String(readInt8(reader));
      case 'int16':
        return numberText(name, readInt16(reader));
      case 'uint16':
        return String(readUint16(reader));
      case 'int32':
        return String(readInt32(reader));
      case 'int64':
        reader.at += 8;
        return String(reader.view.getBigInt64(reader.at - 8));
      case 'float64':
        return String(readFloat64(reader));
      case 'uuid':
        return uuidToBase64(readUuid(reader));
      case 'string': {
        // The header's client id is a non-compact string even in flexible versions (KIP-482).
        const text = readNullableString(reader, this.isFlexible && this.format !== MESSAGE_FORMATS['RequestHeader']);
        return text === null ? 'null' : JSON.stringify(text);
      }
      default: {
        const content = readNullableBytes(reader, this.isFlexible);
        return content === null ? 'null' : `${content.length} B`;
      }
    }
  }
}

const API_NAMES = new Map(Object.entries(API_KEYS).map(([api, key]) => [key, api]));

/** Formats an int16, adding the name of an error code or API key. */
function numberText(name: string, value: number): string {
  if (name === 'ErrorCode') return `${value}, ${errorName(value)}`;
  const api = name === 'RequestApiKey' ? API_NAMES.get(value) : undefined;
  return api === undefined ? String(value) : `${value}, ${api}`;
}
