import type { Features } from '../../../protocol/features.ts';
import type { BrokerConfig } from '../../../broker/contract/broker-config.ts';
import type { ControllerEpoch, Offset, InstantUs } from '../../../kernel/units.ts';
import { type MetadataImage, resourceConfigs } from '../image/metadata-image.ts';
import type { RespondEffect, ReplicaKey, RaftState } from '../raft/raft-state.ts';
import { type PersistentMap, mapHas } from '../../../kernel/persistent-map.ts';
import type { SystemEffect } from '../../../kernel/system.ts';
import type { WireMessage } from '../../../protocol/wire.ts';
import type { QuorumControllerTrace } from '../trace.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import type { Scope } from '../../../kernel/scope.ts';
import { replayRecord } from '../image/replay.ts';
import { nextAppendOffset } from '../raft/raft-client.ts';
import { type ErrorName, errorCode } from '../../../protocol/errors.ts';
import { errorMessage } from '../../../protocol/error-messages.ts';
import { ELR_VERSION } from '../records/feature-levels.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import { BROKER_RESOURCE, TOPIC_RESOURCE } from '../../../broker/configs/alter-configs.ts';

/** The owner of the quorum controller's timers. */
export const QUORUM_CONTROLLER = 'quorum-controller';

export interface QuorumControllerConfig {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly features: Features;
  /** The node's static configs, which supply the defaults for topics. */
  readonly config: BrokerConfig;
  readonly sessionTimeoutMs: number;
  /** The periods of the controller's tasks. Zero disables a task. */
  readonly noOpIntervalMs: number;
  readonly preferredElectionIntervalMs: number;
  readonly uncleanElectionIntervalMs: number;
}

/**
 * The state of the controller that leads the quorum. A standby has none of its own: the committed image in its node's
 * loader is all that it needs to take over.
 */
export interface ActiveController {
  readonly epoch: ControllerEpoch;
  /** The committed image plus the records that this controller has written since. It is dropped with the leadership. */
  readonly image: MetadataImage;
  /** The offset after the last record that this controller has written. */
  readonly writtenOffset: Offset;
  /** The responses that wait for records to be committed, in offset order (DeferredEventQueue). */
  readonly deferred: readonly { readonly endOffset: Offset; readonly response: RespondEffect }[];
  /** The heartbeats by broker id. They are not replicated, so a new controller starts all sessions afresh. */
  readonly sessions: PersistentMap<BrokerSession>;
  /** Whether the timer that fences brokers is set. */
  readonly checksSessions: boolean;
}

export interface BrokerSession {
  /** The time at which the session expires without another heartbeat, or null if it has expired. */
  readonly expiresUs: InstantUs | null;
  /** The last metadata offset that the broker has replayed. */
  readonly metadataOffset: Offset;
  /** During controlled shutdown, the offset that the other brokers must reach before this one may stop. */
  readonly shutdownOffset: Offset | null;
}

export type QuorumControllerEffect =
  | SystemEffect<WireMessage, QuorumControllerTrace>
  | RespondEffect
  /** Tells the sender to find the active controller. */
  | { readonly type: 'notController'; readonly requestId: number }
  /** Appends records to the metadata log. */
  | { readonly type: 'appendRecords'; readonly records: readonly MetadataRecord[] }
  | { readonly type: 'upgradeKRaftVersion'; readonly voters: readonly ReplicaKey[] };

/** One event of the active controller in progress (ControllerWriteEvent). */
export interface ControllerOperation {
  readonly config: QuorumControllerConfig;
  readonly raft: RaftState;
  readonly scope: Scope<QuorumControllerEffect>;
  image: MetadataImage;
  sessions: PersistentMap<BrokerSession>;
  readonly records: MetadataRecord[];
}

/** Adds a record to the operation and replays it. This is the only way in which the controller's image changes. */
export function writeRecord(operation: ControllerOperation, record: MetadataRecord): void {
  operation.image = replayRecord(operation.image, record);
  operation.records.push(record);
}

/** Returns the offset that the operation's next record will have. */
export function nextRecordOffset({ raft, records }: ControllerOperation): Offset {
  return nextAppendOffset(raft) + records.length;
}

export function traceController({ scope }: ControllerOperation, event: QuorumControllerTrace): void {
  scope.effects.push({ type: 'trace', event });
}

/** The error fields of a response (ApiError). */
export interface ApiError {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export const NO_API_ERROR: ApiError = { errorCode: 0, errorMessage: null };

export function apiError(error: ErrorName, message: string | null = errorMessage(error, '4.4')): ApiError {
  return { errorCode: errorCode(error), errorMessage: message };
}

export function isElrEnabled(image: MetadataImage): boolean {
  return mapHas(image.features, ELR_VERSION);
}

/** Returns the controller's static configs, overridden by the cluster's dynamic defaults. */
export function clusterConfigs({ image, config }: ControllerOperation): ConfigTexts {
  return { ...config.config.texts, ...resourceConfigs(image, BROKER_RESOURCE, '') };
}

/** Returns the effective value of a topic config that has the same name as its broker default, or undefined. */
export function topicConfigText(
  { image, config }: ControllerOperation,
  topic: string,
  name: string,
): string | undefined {
  return (
    resourceConfigs(image, TOPIC_RESOURCE, topic)[name] ??
    resourceConfigs(image, BROKER_RESOURCE, '')[name] ??
    config.config.texts[name]
  );
}
