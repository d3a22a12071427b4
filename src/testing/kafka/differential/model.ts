import { required } from '../../../engine/kernel/assert.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../../engine/protocol/generated/apis.ts';
import { PREFIX, type Portable } from './transcript.ts';
import type { InclusiveRange } from '../../../engine/protocol/offset-ranges.ts';

/** A request's body, and what the client learns from the response. */
export type Move<Api extends ApiName> = Portable<RequestBodies[Api]> & {
  readonly learn?: (response: Portable<ResponseBodies[Api]>) => void;
};

export type Moves = { readonly [Api in ApiName]?: (model: Model, version: number) => Move<Api> };

export interface Producer {
  readonly transactionalId: string | null;
  producerId: number;
  producerEpoch: number;
  readonly sequences: Map<string, number>;
}

export interface Member {
  /** The member id with KIP-848. It sorts after every random id, so that those do not affect its assignment. */
  readonly name: string;
  readonly instanceId: string | null;
  memberId: string;
  epoch: number;
  /** The next epoch of its share session, and the records that it has acquired. */
  sessionEpoch: number;
  readonly held: (InclusiveRange & { readonly topicId: string; readonly partitionIndex: number })[];
  owned: NonNullable<Move<'ConsumerGroupHeartbeat'>['topicPartitions']>;
}

export const UNKNOWN_PRODUCER_ID = 9_000_000;
export const LONG_MS = 300_000;

/** What the clients of one sequence have learnt from Kafka's responses, and their source of random choices. */
export class Model {
  readonly topicIds = new Map<string, string>();
  readonly session = { id: 0, epoch: 0 };
  /** Two producers share a transactional id, so that they fence each other. */
  readonly producers: readonly Producer[] = [`${PREFIX}t`, `${PREFIX}u`, null, `${PREFIX}t`].map((transactionalId) => ({
    transactionalId,
    producerId: UNKNOWN_PRODUCER_ID,
    producerEpoch: 0,
    sequences: new Map(),
  }));
  readonly members: readonly Member[] = [null, null, 'static', 'static'].map((instanceId, i) => ({
    name: `~m${i}`,
    instanceId,
    memberId: '',
    epoch: 0,
    owned: [],
    sessionEpoch: 0,
    held: [],
  }));
  /** The index of the producer and member whose turn it is. */
  actor = 0;
  /** One choice in this many is unusual, or none if it is 0. */
  oddity = 0;
  /** The largest number of records in a batch. */
  batchRecords = 3;
  private readonly choices: Iterator<number, undefined>;

  constructor(choices: Iterator<number, undefined>) {
    this.choices = choices;
  }

  get producer(): Producer {
    return this.producers[this.actor] as Producer;
  }

  get member(): Member {
    return this.members[this.actor] as Member;
  }

  below(bound: number): number {
    return required(this.choices.next().value, 'another choice') % bound;
  }

  flip(): boolean {
    return this.below(2) === 0;
  }

  pick<const T extends readonly unknown[]>(...choices: T): T[number] {
    return choices[this.below(choices.length)];
  }

  usually<const T, const Odd extends readonly unknown[]>(usual: T, ...odd: Odd): T | Odd[number] {
    return this.oddity > 0 && this.below(this.oddity) === 0 ? this.pick(...odd) : usual;
  }

  /** Returns one item, or sometimes none or two. */
  some<T>(item: () => T): T[] {
    return Array.from({ length: this.usually(1, 0, 2, 2) }, item);
  }

  /** Returns the value, or sometimes a stale or future one. */
  near(value: number): number {
    return this.usually(value, value - 1, value + 1);
  }

  topic(): string {
    return PREFIX + this.usually('a', 'b', 'b', 'c', 'in valid');
  }

  topicWithId(): { readonly name: string; readonly topicId: string } {
    const name = this.topic();
    return { name, topicId: this.topicIds.get(name) ?? 'topic#unknown' };
  }

  partition(): number {
    return this.usually(0, 1, 1, 1, 7, -1);
  }

  group(): string {
    return PREFIX + this.usually('g', 'g', 'h');
  }
}
