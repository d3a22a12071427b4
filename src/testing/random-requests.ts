import { required } from '../engine/kernel/assert.ts';
import { drawAt, scaleDraw } from '../engine/kernel/random.ts';
import { MAX_INT, MAX_LONG } from '../engine/kernel/units.ts';
import { acceptedVersions } from '../engine/protocol/advertised-apis.ts';
import { ZERO_UUID } from '../engine/protocol/codec.ts';
import type { Features } from '../engine/protocol/features.ts';
import { API_KEYS, type ApiName, type RequestBodies } from '../engine/protocol/generated/apis.ts';
import { MESSAGE_FORMATS } from '../engine/protocol/generated/message-formats.ts';
import type { FieldFormat } from '../engine/protocol/message-format.ts';
import { buildBatch } from '../engine/protocol/record-batch.ts';

export interface RandomRequest {
  readonly api: ApiName;
  readonly version: number;
  readonly body: RequestBodies[ApiName];
}

/** Names that Kafka allows and JavaScript objects already have, and names that Kafka rejects. */
const ODD_NAMES = ['', 'constructor', '__proto__', 'toString', 'a/b', '..', 'a b', '주문', 'x'.repeat(300)];
const USUAL_NAMES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(Configs|ConfigurationKeys)/, ['retention.ms', 'cleanup.policy', 'min.insync.replicas']],
  [/Value$/, ['1', '100000', 'compact']],
  [/ResourceName$/, ['orders', '1']],
  [/Group|Key|Member|Transactional|Protocol/, ['a', 'b']],
  [/./, ['orders', 'orders', 'audit', '__consumer_offsets']],
];
const USUAL_NUMBERS = [-1, 0, 0, 0, 1, 1, 2];
const ODD_NUMBERS: Readonly<Record<string, readonly number[]>> = {
  int8: [-128, -2, 3, 4, 8, 127],
  int16: [-32_768, -2, 3, 32_767],
  uint16: [9092],
  int32: [-MAX_INT - 1, -2, 3, 30_000, 30_000, MAX_INT],
  int64: [-(2 ** 63), -6, -3, -2, 1000, 2 ** 62, MAX_LONG],
  float64: [Number.NaN, -Infinity, Infinity, -1, 0.5, 1e300],
};

/** Generates well-formed requests for every served API and version, with a mix of usual and extreme field values. */
export class RandomRequests {
  private readonly seed: number;
  private readonly features: Features;
  private readonly topicIds: readonly string[];
  private drawCount = 0;

  constructor(seed: number, features: Features, topicId: string) {
    this.seed = seed;
    this.features = features;
    this.topicIds = [topicId, topicId, ZERO_UUID, 'f'.repeat(32)];
  }

  next(): RandomRequest {
    const apis = (Object.keys(API_KEYS) as ApiName[]).filter((api) => acceptedVersions(api, this.features) !== null);
    const api = this.pick(apis);
    const [lowest, highest] = required(acceptedVersions(api, this.features), 'a served API');
    const { fields } = required(MESSAGE_FORMATS[`${api}Request`], 'the format of a request');
    return { api, version: lowest + this.below(highest - lowest + 1), body: this.struct(fields, '') as never };
  }

  private pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }

  private below(bound: number): number {
    this.drawCount += 1;
    return scaleDraw(drawAt(this.seed, this.drawCount), bound);
  }

  private struct(fields: readonly FieldFormat[], parent: string): object {
    return Object.fromEntries(
      fields.map((field) => [
        field.name.charAt(0).toLowerCase() + field.name.slice(1),
        field.isArray
          ? Array.from({ length: this.pick([0, 1, 1, 1, 2]) }, () => this.value(field, parent))
          : this.value(field, parent),
      ]),
    );
  }

  private value({ name, type, fields }: FieldFormat, parent: string): unknown {
    if (fields !== undefined) return this.struct(fields, name);
    const isOdd = this.below(5) === 0;
    switch (type) {
      case 'bool':
        return this.below(2) === 0;
      case 'uuid':
        return this.pick(this.topicIds);
      case 'bytes':
        return Uint8Array.from({ length: this.below(12) }, () => this.pick([0, 0, 1, 255]));
      case 'records':
        return [isOdd ? this.batch().subarray(0, this.below(70)) : this.batch()];
      case 'string':
        if (/TransactionalId|InstanceId|Regex|Assignor/.test(name) && this.below(2) === 0) return null;
        return this.pick(isOdd ? ODD_NAMES : usualNames(name === 'Name' ? parent + name : name));
      default:
        return this.pick(isOdd ? required(ODD_NUMBERS[type], `numbers of type ${type}`) : USUAL_NUMBERS);
    }
  }

  private batch(): Uint8Array {
    const timestamp = this.pick([-5, -1, 0, 1000, 2 ** 60]);
    const producer = { producerId: this.pick([-1, 0, 2 ** 62]), producerEpoch: this.pick([-1, 0]), baseSequence: 0 };
    return buildBatch(
      [{ timestamp, key: null, value: new Uint8Array(3), headers: [] }],
      { ...producer, isTransactional: this.below(4) === 0 },
      (sizeBytes) => new Uint8Array(sizeBytes),
    );
  }
}

function usualNames(field: string): readonly string[] {
  return USUAL_NAMES.find(([pattern]) => pattern.test(field))?.[1] ?? [];
}
