import type { Mutable } from '../../kernel/mutable.ts';
import type { PersistentMap } from '../../kernel/persistent-map.ts';
import { type InstantUs, msToUs } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { InclusiveRange } from '../../protocol/offset-ranges.ts';
import type { TopicIdPartition, AcknowledgeType } from '../../protocol/share-protocol.ts';
import type { ClientException } from '../consumer/state/application-state.ts';
import type { ConsumerSettings } from '../consumer/state/consumer-settings.ts';
import type { ConsumerConfig, ConsumerScope } from '../consumer/state/consumer-state.ts';
import type { Configs } from '../shared/client-configs.ts';
import type { ClientMetadata } from '../shared/metadata.ts';
import type { ConsumedRecord, ByShareConsumer } from '../trace.ts';

/** A share consumer's Kafka configs and application behaviour. */
export interface ShareConsumerSpec {
  readonly configs: Configs;
  readonly topic: string;
  readonly group: string;
  readonly processingMs?: number;
  readonly failEvery?: number;
  readonly poisonValue?: string;
  /** How the application acknowledges a record that failed. The default is `release`. */
  readonly onFailure?: 'release' | 'reject';
  /** Whether the application renews the locks of its records when half their time is over. */
  readonly renewLocks?: boolean;
  /** Makes it a console consumer, which traces complete records and stops after `maxRecords`. */
  readonly console?: { readonly maxRecords?: number; readonly acknowledge?: 'accept' | 'release' | 'reject' };
}

export type ShareConsumerConfig = ShareConsumerSpec & Pick<ConsumerConfig, 'clientId' | 'bootstrap' | 'features'>;

/** Offsets that a broker has acquired for this consumer. */
interface Delivery extends TopicIdPartition, InclusiveRange {
  readonly nodeId: number;
}

export interface HeldRecord extends Delivery {
  readonly record: ConsumedRecord;
  readonly deliveryCount: number;
  /** Whether it is the last acquired record of its batch, where a poll() may end. */
  readonly endsBatch: boolean;
  readonly lockMs: number;
  readonly renewAtUs: InstantUs;
}

export interface Acknowledgment extends Delivery {
  readonly type: AcknowledgeType;
}

/** The consumer's side of a share session (ShareSessionHandler). */
export interface LeaderSession {
  readonly node: NodeAddress;
  /** The epoch of the next request. */
  readonly epoch: number;
  readonly partitions: readonly TopicIdPartition[];
  readonly inFlight: {
    readonly api: 'ShareFetch' | 'ShareAcknowledge';
    readonly acknowledgments: readonly Acknowledgment[];
  } | null;
  readonly notBeforeUs: InstantUs;
  readonly lastFetchUs: InstantUs;
}

export interface ShareConsumerState {
  readonly config: ShareConsumerConfig;
  readonly settings: ConsumerSettings;
  readonly net: NetworkClientState;
  readonly metadata: ClientMetadata;
  readonly memberId: string;
  /** This is 0 until the consumer has joined, and -1 once it leaves. */
  readonly memberEpoch: number;
  readonly coordinator: NodeAddress | null;
  /** When the next request about the membership is due. It is infinite while one is in flight. */
  readonly heartbeatUs: InstantUs;
  /** Whether the next heartbeat repeats the subscription, so that its response has the assignment. */
  readonly needsAssignment: boolean;
  readonly assignment: readonly TopicIdPartition[];
  /** The sessions by broker id. */
  readonly sessions: PersistentMap<LeaderSession>;
  /** The records that are not processed yet. The application works on the first until `doneUs`. */
  readonly records: readonly HeldRecord[];
  readonly doneUs: InstantUs;
  /** How many of `records` the last poll() returned. The others are still in the client's buffer. */
  readonly polledCount: number;
  /** In implicit mode, the records of the current poll() that are processed. The next poll() accepts them. */
  readonly processedInPoll: readonly Acknowledgment[];
  /** The acknowledgments that have not been sent yet. */
  readonly acknowledgments: readonly Acknowledgment[];
  readonly processedCount: number;
  readonly failedCount: number;
  readonly isPaused: boolean;
  /** The deadline of close(), or null before it is called. */
  readonly closeByUs: InstantUs | null;
  /** The exception that made the application close its consumer, or null. */
  readonly exception: ClientException | null;
}

export interface ShareConsumerWork {
  readonly state: Mutable<ShareConsumerState>;
  readonly scope: ConsumerScope;
}

export function retryTimeUs({ state, scope }: ShareConsumerWork): InstantUs {
  return scope.context.nowUs + msToUs(Math.max(1, state.settings.retryBackoffMs));
}

export function deliveryTraceFields({ config }: ShareConsumerState, { partition }: TopicIdPartition): ByShareConsumer {
  return { client: config.clientId, group: config.group, topic: config.topic, partition };
}

/** Calls close(). Closing the sessions releases the records that were not acknowledged. */
export function beginClose({ state, scope }: ShareConsumerWork): void {
  state.closeByUs ??= scope.context.nowUs + msToUs(state.settings.requestTimeoutMs);
  state.records = [];
  state.polledCount = 0;
  state.processedInPoll = [];
  state.doneUs = Infinity;
}

/** Ends the application after a call has thrown. It closes the consumer, and then fails. */
export function failShareConsumer(work: ShareConsumerWork, exception: ClientException): void {
  const { config, memberId, memberEpoch: generation, closeByUs } = work.state;
  if (closeByUs !== null) return;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ConsumerFailed', client: config.clientId, group: config.group, memberId, generation, ...exception },
  });
  work.state.exception = exception;
  beginClose(work);
}
