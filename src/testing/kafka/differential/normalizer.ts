import { required } from '../../../engine/kernel/assert.ts';
import { ZERO_UUID } from '../../../engine/protocol/codec.ts';
import { errorName } from '../../../engine/protocol/errors.ts';
import { decodeFrame, encodeFrame, makeRequest } from '../../../engine/protocol/frames.ts';
import { MESSAGE_FORMATS } from '../../../engine/protocol/generated/message-formats.ts';
import type { FieldFormat } from '../../../engine/protocol/message-format.ts';
import * as batches from '../../../engine/protocol/record-batch.ts';
import type { RequestFrame } from '../../../engine/protocol/wire.ts';
import { PREFIX, type BatchSpec, type Request, type Struct } from './transcript.ts';

/** These fields depend on the machine, on placement or on the age of the cluster. Only their presence is compared. */
const MASKED =
  /\.(host|port|clientHost|clusterId|logDir|totalBytes|usableBytes|finalizedFeaturesEpoch)$|^DescribeQuorum.*\.(leaderId|leaderEpoch|highWatermark|currentVoters|observers|nodes)$/;
/** The order of all other arrays is that of a hash map in Kafka, or has no meaning. */
const ORDERED = /\.synonyms$|^DescribeTopicPartitions/;
const FIRST_LABEL = 9_000_001;
/** The generated timestamps are below this, and the readings of a clock are above it. */
const CLOCK_MS = 1e12;
const ZEROS: Struct = { string: '', bytes: '', bool: false, uuid: ZERO_UUID, records: null };

/** Returns the prefix that keeps one sequence's names apart from the others' on a shared broker. */
export function sequencePrefix(index: number): string {
  return `z${index.toString(36).padStart(3, '0')}-`;
}
const OTHER_SEQUENCE = /"z[\da-z]{3}-/;

/** Translates between a transcript and one broker's bytes. All normalization of ids, times and order happens here. */
export class Normalizer {
  private readonly prefix: string;
  /** The ids that the broker has chosen, by kind and in order of appearance. */
  private readonly ids = new Map<string, unknown[]>();

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  encode({ id, api, version, body }: Request): Uint8Array {
    const filled = this.realStruct(fieldsOf(`${api}Request`), body) as never;
    return encodeFrame(
      makeRequest({ api, version, correlationId: id, clientId: `c${id}`, body: filled }) as RequestFrame,
    );
  }

  decode({ api, version }: Request, bytes: Uint8Array): Struct {
    const { body } = decodeFrame(bytes, { kind: 'response', api, version });
    return this.portableStruct(fieldsOf(`${api}Response`), { ...body }, api, version);
  }

  private realStruct(fields: readonly FieldFormat[], struct: Struct): Struct {
    return Object.fromEntries(
      fields.map((field) => {
        const key = keyOf(field);
        const value = struct[key];
        if (value === null) return [key, null];
        if (field.isArray) return [key, ((value ?? []) as unknown[]).map((item) => this.realValue(field, item))];
        return [key, this.realValue(field, value ?? ZEROS[field.type] ?? 0)];
      }),
    );
  }

  private realValue({ name, type, fields }: FieldFormat, value: unknown): unknown {
    if (fields !== undefined) return this.realStruct(fields, value as Struct);
    if (type === 'records') return (value as BatchSpec[]).map((spec) => this.realBatch(spec));
    if (typeof value === 'number') return this.realNumber(numberKind(name), value);
    if (typeof value !== 'string') return value;
    const text = value.replaceAll(PREFIX, this.prefix);
    if (type === 'bytes') return Buffer.from(text, 'latin1');
    const [kind = '', index] = text.split('#');
    if (index === undefined) return text;
    return this.ids.get(kind)?.[Number(index)] ?? (type === 'uuid' ? '7'.repeat(32) : text);
  }

  private realNumber(kind: string, value: number): number {
    return (this.ids.get(kind)?.[value - FIRST_LABEL] as number | undefined) ?? value;
  }

  private realBatch({ timestamps, flaw, ...fields }: BatchSpec): Uint8Array {
    const key = flaw === 'noKey' ? null : Uint8Array.of(1);
    const value = new Uint8Array(flaw === 'large' ? 3000 : 2);
    const batch = batches.buildBatch(
      timestamps.map((timestamp) => ({ timestamp, key, value, headers: [] })),
      { ...fields, producerId: this.realNumber('producer', fields.producerId ?? -1) },
      (sizeBytes) => new Uint8Array(sizeBytes),
    );
    if (flaw === 'crc') batch[batch.length - 2] = 1;
    return flaw === 'truncated' ? batch.subarray(0, -3) : batch;
  }

  private portableStruct(fields: readonly FieldFormat[], struct: Struct, parent: string, version: number): Struct {
    const entries = fields
      .filter(({ name, from, to }) => from <= version && version <= to && name !== 'ThrottleTimeMs')
      .map((field): [string, unknown] => {
        const key = keyOf(field);
        const [value, path] = [struct[key], `${parent}.${key}`];
        if (value === null) return [key, null];
        if (MASKED.test(path)) return [key, value === '' || value === -1 ? value : 'present'];
        const convert = (item: unknown): unknown =>
          field.fields === undefined
            ? this.portableValue(field, item)
            : this.portableStruct(field.fields, item as Struct, path, version);
        if (!field.isArray) return [key, convert(value)];
        const items = (value as unknown[]).filter((item) => !this.isOfOtherSequence(item));
        // The first sort decides the order in which new ids get their labels.
        return [key, ORDERED.test(path) ? items.map(convert) : sorted(sorted(items).map(convert))];
      });
    return Object.fromEntries(entries);
  }

  private isOfOtherSequence(item: unknown): boolean {
    return OTHER_SEQUENCE.test(identityOf(item).replaceAll(this.prefix, PREFIX));
  }

  private portableValue({ name, type }: FieldFormat, value: unknown): unknown {
    if (type === 'records') return (value as Uint8Array[]).map((batch) => this.portableBatch(batch));
    if (type === 'bytes')
      return Buffer.from(value as Uint8Array)
        .toString('latin1')
        .replaceAll(this.prefix, PREFIX);
    if (type === 'uuid')
      return value === ZERO_UUID ? value : value === '7'.repeat(32) ? 'topic#unknown' : this.label('topic', value);
    if (typeof value === 'number')
      return name.endsWith('ErrorCode') ? errorName(value) : this.portableNumber(numberKind(name), value);
    if (typeof value !== 'string') return value;
    return value
      .replaceAll(/(\w+)-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, (id, kind: string) => this.label(kind, id))
      .replaceAll(/(?<![\w-])[\w-]{21}[AQgw](?![\w-])/g, (id) =>
        name === 'MemberId' || name === 'Leader' ? this.label('member', id) : 'ID',
      )
      .replaceAll(/(producer(?: ?id)?[ =]|Local controller )\d+/gi, '$1ID')
      .replaceAll(/(crc = )\d+/g, '$1CRC')
      .replaceAll(/\b1\d{12}\b/g, 'TIME')
      .replaceAll(this.prefix, PREFIX);
  }

  private portableNumber(kind: string, value: number): number | 'time' {
    const isId = (kind === 'producer' && value >= 0 && value < FIRST_LABEL - 1) || (kind === 'session' && value !== 0);
    if (isId) return FIRST_LABEL + this.indexOf(kind, value);
    return value > CLOCK_MS ? 'time' : value;
  }

  private portableBatch(batch: Uint8Array): Struct {
    return {
      baseOffset: batches.baseOffset(batch),
      leaderEpoch: batches.partitionLeaderEpoch(batch),
      attributes: batches.attributes(batch),
      maxTimestamp: this.portableNumber('', batches.maxTimestamp(batch)),
      producerId: this.portableNumber('producer', batches.producerId(batch)),
      producerEpoch: batches.producerEpoch(batch),
      baseSequence: batches.baseSequence(batch),
      error: batches.batchError(batch),
      bytes: Buffer.from(batch.subarray(batches.BATCH_OVERHEAD_BYTES)).toString('hex'),
    };
  }

  private label(kind: string, id: unknown): string {
    return `${kind}#${this.indexOf(kind, id)}`;
  }

  private indexOf(kind: string, id: unknown): number {
    const known = this.ids.get(kind) ?? [];
    this.ids.set(kind, known);
    return known.includes(id) ? known.indexOf(id) : known.push(id) - 1;
  }
}

const IDENTITY =
  /^(name|topic|topicName|groupId|transactionalId|resourceName|entity|memberId|apiKey|index|partition(Index|Id)?)$/;

/** Returns the fields that say which topic, partition, group or member an item of an array describes. */
export function identityOf(item: unknown): string {
  if (typeof item !== 'object' || item === null) return JSON.stringify(item);
  return JSON.stringify(
    Object.entries(item).flatMap(([key, value]: [string, unknown]) => (IDENTITY.test(key) ? [value] : [])),
  );
}

function sorted(items: readonly unknown[]): unknown[] {
  return items.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
}

function sortKey(item: unknown): string {
  return identityOf(item) + JSON.stringify(item);
}

function numberKind(field: string): string {
  if (field.includes('ProducerId')) return 'producer';
  return field === 'SessionId' ? 'session' : '';
}

function fieldsOf(message: string): readonly FieldFormat[] {
  return required(MESSAGE_FORMATS[message], `the format of ${message}`).fields;
}

function keyOf({ name }: FieldFormat): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}
