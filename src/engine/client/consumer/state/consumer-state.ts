import type { Mutable } from '../../../kernel/mutable.ts';
import type { PersistentMap } from '../../../kernel/persistent-map.ts';
import type { Scope } from '../../../kernel/scope.ts';
import type { SystemEffect } from '../../../kernel/system.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../../kernel/units.ts';
import type { FetchResponseAbortedTransaction } from '../../../protocol/generated/fetch-response.ts';
import type { FetchSessionHandler } from '../../../network-client/fetch-session-handler.ts';
import type { NetworkClientState } from '../../../network-client/network-client.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import type { Configs } from '../../shared/client-configs.ts';
import type { ClientMetadata } from '../../shared/metadata.ts';
import type { TopicPartition } from '../../assignors/assignor.ts';
import type { ClientTrace } from '../../trace.ts';
import type { Application } from './application-state.ts';
import type { ConsumerSettings } from './consumer-settings.ts';
import type { GroupMember } from './group-member.ts';

export interface ConsumerConfig {
  readonly clientId: string;
  readonly bootstrap: readonly { readonly host: HostName; readonly port: number }[];
  readonly configs: Configs;
  readonly topic: string;
  /** Read besides `topic`. */
  readonly moreTopics?: readonly string[];
  /** Assigned by hand; absent: all partitions of the topics. */
  readonly partitions?: readonly number[];
  /** The group it subscribes in; absent: it assigns partitions to itself and commits nothing. */
  readonly group?: string;
  /** What the application does with each record, one after another; absent: it needs no time. */
  readonly processingMs?: number;
  /** On average one in so many records fails, by chance, and is read again; absent: none. */
  readonly failEvery?: number;
  /** When the application commits by itself (`commitSync` after each poll); absent: as `enable.auto.commit` says. */
  readonly commit?: 'beforeProcessing' | 'afterProcessing';
}

/** One assigned partition (SubscriptionState.TopicPartitionState). */
export interface ConsumedPartition {
  readonly topic: string;
  readonly partition: number;
  /** Why it is not fetched, or that it may be. */
  readonly status:
    | 'needsCommitted'
    | 'askingCommitted'
    | 'needsOffset'
    | 'listing'
    | 'fetching'
    | 'needsValidation'
    | 'validating'
    | 'stopped';
  /** Whether a reset goes by the policy, or where a person sent it. */
  readonly resetTo: 'earliest' | 'latest' | null;
  /** Offset of the next record to hand to the application; null before the first look-up. */
  readonly position: Offset | null;
  /** Epoch of the last record read, -1 when none was. */
  readonly positionEpoch: LeaderEpoch;
  /** Leader epoch the position was last validated against. */
  readonly validatedEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** Where the oldest open transaction begins, else the high watermark. */
  readonly lastStableOffset: Offset;
  readonly logStartOffset: Offset;
  readonly consumed: number;
  /** pause(): nothing is fetched or handed out. */
  readonly paused: boolean;
  /** What this consumer last heard that its group has committed; null: nothing. */
  readonly committed: Offset | null;
  /** What came and waits for the application (CompletedFetch); nothing more is fetched meanwhile. */
  readonly fetched: Fetched | null;
  readonly notBeforeUs: InstantUs;
  /** The broker that the leader sent this consumer to, as it is closer; -1: the leader itself (KIP-392). */
  readonly preferredReadReplica: BrokerId;
  /** From then on the leader is asked again. */
  readonly preferredUntilUs: InstantUs;
}

export interface Fetched {
  /** Who came first is handed out first. */
  readonly order: number;
  /** The position that it goes on from (CompletedFetch.nextFetchOffset); at any other it is of no use. */
  readonly nextOffset: Offset;
  readonly batches: readonly Uint8Array[];
  /** Transactions that were aborted, of the records in `batches`. */
  readonly aborted: readonly FetchResponseAbortedTransaction[];
}

/** No closer replica was named: the partition is read from its leader. */
export const LEADER_ITSELF = -1;

export interface ConsumerState {
  readonly config: ConsumerConfig;
  readonly settings: ConsumerSettings;
  readonly net: NetworkClientState;
  readonly metadata: ClientMetadata;
  readonly partitions: PersistentMap<ConsumedPartition>;
  /** Nodes with a Fetch under way. */
  readonly fetching: readonly number[];
  /** By node: what it was last asked for (KIP-227). */
  readonly sessions: PersistentMap<FetchSessionHandler>;
  readonly nextTag: number;
  /** What an offset request under way asked for, by tag. */
  readonly asked: PersistentMap<readonly AskedPartition[]>;
  /** Null: partitions are assigned by hand. */
  readonly group: GroupMember | null;
  readonly application: Application;
  /** Records read from partitions that it has no more. */
  readonly consumedBefore: number;
}

export interface AskedPartition {
  readonly key: string;
  readonly offset: Offset;
  /** Which end of the log a ListOffsets asks for. */
  readonly reset: ConsumerSettings['reset'];
}

export type ConsumerScope = Scope<SystemEffect<WireMessage, ClientTrace>>;

/** A step's own copy of the state, changed in place until the step ends. */
export function copyConsumer(state: ConsumerState): Mutable<ConsumerState> {
  const {
    config,
    settings,
    net,
    metadata,
    partitions,
    fetching,
    sessions,
    nextTag,
    asked,
    group,
    application,
    consumedBefore,
  } = state;
  return {
    config,
    settings,
    net,
    metadata,
    partitions,
    fetching,
    sessions,
    nextTag,
    asked,
    group,
    application,
    consumedBefore,
  };
}

export function copyConsumed(part: ConsumedPartition): Mutable<ConsumedPartition> {
  const {
    topic,
    partition,
    status,
    resetTo,
    position,
    positionEpoch,
    validatedEpoch,
    highWatermark,
    lastStableOffset,
    logStartOffset,
  } = part;
  const { consumed, paused, committed, fetched, notBeforeUs, preferredReadReplica, preferredUntilUs } = part;
  return {
    topic,
    partition,
    status,
    resetTo,
    position,
    positionEpoch,
    validatedEpoch,
    highWatermark,
    lastStableOffset,
    logStartOffset,
    consumed,
    paused,
    committed,
    fetched,
    notBeforeUs,
    preferredReadReplica,
    preferredUntilUs,
  };
}

/** No fetch has been answered yet. */
export const NOT_TOLD = -1;

export function newPartition(
  { topic, partition }: TopicPartition,
  status: ConsumedPartition['status'],
): Mutable<ConsumedPartition> {
  return {
    topic,
    partition,
    status,
    resetTo: null,
    position: null,
    positionEpoch: -1,
    validatedEpoch: -1,
    highWatermark: NOT_TOLD,
    lastStableOffset: NOT_TOLD,
    logStartOffset: 0,
    consumed: 0,
    paused: false,
    committed: null,
    fetched: null,
    notBeforeUs: 0,
    preferredReadReplica: LEADER_ITSELF,
    preferredUntilUs: 0,
  };
}

export interface Work {
  readonly state: Mutable<ConsumerState>;
  readonly scope: ConsumerScope;
}
