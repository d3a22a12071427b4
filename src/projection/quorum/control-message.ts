import type { MetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import type { BrokerId, ControllerEpoch, LeaderEpoch, Offset, Zxid } from '../../engine/kernel/units.ts';
import type { WatchEventType } from '../../engine/protocol/zookeeper-types.ts';
import type { ControllerTask } from './ensemble-view.ts';

/** What a message of the control plane contains, as far as Controllers draws it. */
export type ControlMessage = RaftMessage | EnsembleMessage | NamedMessage;

/** A message that is named by its API. */
interface NamedMessage {
  readonly type: 'named';
}

export type RaftMessage =
  /** The epoch of a pre-vote is the sender's current one. */
  | { readonly type: 'vote'; readonly isPreVote: boolean; readonly candidateId: number; readonly epoch: LeaderEpoch }
  | { readonly type: 'voted'; readonly isPreVote: boolean; readonly isGranted: boolean }
  | { readonly type: 'beginEpoch' | 'endEpoch'; readonly leaderId: number; readonly epoch: LeaderEpoch }
  | { readonly type: 'fetch'; readonly offset: Offset; readonly epoch: LeaderEpoch }
  /** `record` is the most telling of the records. */
  | { readonly type: 'fetched'; readonly from: Offset; readonly end: Offset; readonly record: MetadataRecord['type'] }
  /** A Fetch response without records. */
  | { readonly type: 'highWatermark'; readonly offset: Offset }
  /** In the leader's log, `epoch` ends at `offset`. */
  | { readonly type: 'diverged'; readonly offset: Offset; readonly epoch: LeaderEpoch }
  /** A Fetch is rejected. `leaderId` is the leader that the server knows, or -1. */
  | { readonly type: 'redirect'; readonly leaderId: number; readonly epoch: LeaderEpoch }
  | { readonly type: 'needsSnapshot' | 'fetchSnapshot' | 'snapshot'; readonly endOffset: Offset }
  /** An admin request of this API goes to the active controller. */
  | { readonly type: 'change'; readonly api: string }
  | { readonly type: 'changed' };

/** A partition's state in a znode or in a request. A leader of -1 means that there is none. */
export interface LeaderAndIsrView {
  readonly leader: BrokerId;
  readonly isr: readonly BrokerId[];
}

/** One operation of a broker's call to ZooKeeper. */
export interface ZnodeOperation {
  /** A `claim` creates `/controller`, and a `load` is a new controller's read of a partition's state. */
  readonly purpose: 'claim' | 'register' | 'load' | 'read' | 'write';
  /** ZooKeeper's name for it, such as `getData`. */
  readonly op: string;
  readonly path: string;
  /** Whether the controller inside the broker made the call. */
  readonly isOfController: boolean;
  /** What gave the controller the work that the call is part of, if that was its election or a drawn watch. */
  readonly task: ControllerTask['trigger'] | null;
  /** The call that it belongs to, its position there, and the call's number of operations. */
  readonly tag: string;
  readonly index: number;
  readonly count: number;
  /** Whether it is the one that stands for its call. */
  readonly isShown: boolean;
  /** What it writes to the partition in focus. */
  readonly state: LeaderAndIsrView | null;
}

export type EnsembleMessage =
  | { readonly type: 'watch'; readonly path: string; readonly event: WatchEventType }
  | { readonly type: 'operation'; readonly operation: ZnodeOperation }
  /** A write is fenced if another broker has raised the controller epoch. */
  | { readonly type: 'result'; readonly operation: ZnodeOperation; readonly outcome: 'ok' | 'failed' | 'fenced' }
  | { readonly type: 'ping' | 'sessionExpired' | 'serverVote' }
  | { readonly type: 'proposal' | 'ack' | 'commit'; readonly zxid: Zxid }
  /** LeaderAndIsr, UpdateMetadata or StopReplica. `state` is that of the partition in focus. */
  | {
      readonly type: 'instruction';
      readonly epoch: ControllerEpoch;
      readonly isStale: boolean;
      readonly state: LeaderAndIsrView | null;
    }
  /** The response to a request from a replaced controller. */
  | { readonly type: 'staleEpoch' };
