import type { ConfigTexts } from '../../configs/config-def.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { SystemEffect, SystemInput } from '../../kernel/system.ts';
import type {
  BrokerEpoch,
  BrokerId,
  HostName,
  ControllerEpoch,
  Uuid,
  PartitionId,
  LeaderEpoch,
  PartitionEpoch,
} from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { ApiName, ResponseBodies } from '../../protocol/generated/apis.ts';
import type { CreateTopicsRequestCreatableTopic } from '../../protocol/generated/create-topics-request.ts';
import type { RequestFrame, WireMessage } from '../../protocol/wire.ts';
import type { BrokerTrace } from './trace.ts';
import type { AlterPartitionResponsePartitionData } from '../../protocol/generated/alter-partition-response.ts';
import type { LogDir } from './log-dirs.ts';

/**
 * The inputs of a broker. The process accepts connections and passes on one request per connection at a time. For each,
 * the broker emits exactly one `respond`, `finish` or `closeRequest` effect with the same id. The broker knows no
 * control plane: metadata arrives through `applyDelta`. `owners.ts` lists the owners of its timers and connections.
 */
export type BrokerInput =
  | BrokerRequest
  /** A client's connection was closed. The ids of its requests were that of the connection. */
  | { readonly type: 'clientDisconnected'; readonly connection: number }
  /** The broker has registered or re-registered. The epoch is the czxid of `/brokers/ids/N`, or an offset in the metadata log. */
  | { readonly type: 'registered'; readonly brokerEpoch: BrokerEpoch }
  /** Controlled shutdown has begun, so no more fetchers are started (ReplicaManager.isShuttingDown). */
  | { readonly type: 'shutdownStarted' }
  /** Stops the fetchers and timers and flushes the files, writing `.kafka_cleanshutdown` last, with the epoch if one is given. */
  | { readonly type: 'shutdown'; readonly brokerEpoch?: BrokerEpoch }
  /**
   * The result of `createTopics`. REQUEST_TIMED_OUT means that a topic was written but is not in the metadata cache
   * yet.
   */
  | TopicsCreated
  /** The result of a `writeIsr` effect. */
  | { readonly type: 'isrWritten'; readonly result: AlterPartitionResult }
  | SystemInput<WireMessage, never>;

export interface TopicsCreated {
  readonly type: 'topicsCreated';
  readonly creation: number;
  readonly results: readonly { readonly topic: string; readonly error: ErrorName }[];
}

export interface BrokerRequest {
  readonly type: 'request';
  /** An id that is unique among the requests in flight. */
  readonly requestId: number;
  readonly frame: RequestFrame;
  /** The host of the connection, which is reported when group members are described. */
  readonly clientHost: HostName;
}

export type BrokerEffect =
  | SystemEffect<WireMessage, BrokerTrace>
  /** Before KIP-497: the leader asks the control plane to store an ISR directly, without the controller. */
  | { readonly type: 'writeIsr'; readonly item: AlterPartitionItem; readonly controllerEpoch: ControllerEpoch }
  /** Before KIP-497: it is time to notify the controller of the ISRs that were stored directly. */
  | { readonly type: 'propagateIsrChanges' }
  /** A log directory went offline, and the controller must be notified. */
  | { readonly type: 'logDirFailed' }
  /** A replica is now in another log directory, which a KRaft controller must know. */
  | { readonly type: 'replicaMoved'; readonly topic: string; readonly partition: number; readonly dir: LogDir }
  | {
      readonly [Api in ApiName]: {
        readonly type: 'respond';
        readonly requestId: number;
        readonly api: Api;
        readonly body: ResponseBodies[Api];
      };
    }[ApiName]
  /** Mutes the connection of a request for a time, because its client has exceeded a quota. The response follows. */
  | { readonly type: 'throttle'; readonly requestId: number; readonly throttleTimeMs: number }
  /** Completes a request without a response, for Produce with acks=0. */
  | { readonly type: 'finish'; readonly requestId: number }
  /** Closes the connection, which is the only way to report a failed Produce with acks=0. */
  | { readonly type: 'closeRequest'; readonly requestId: number }
  /** Passes changed broker or topic configs to the controller in the same process. */
  | { readonly type: 'configured'; readonly configs: ConfigTexts }
  | { readonly type: 'topicConfigured'; readonly topic: string; readonly uncleanElection: boolean }
  /** Asks the control plane to create topics. The result arrives as `topicsCreated` with the same number. */
  | {
      readonly type: 'createTopics';
      readonly creation: number;
      readonly topics: readonly CreateTopicsRequestCreatableTopic[];
    }
  /** Reports that all files are durable after `shutdown`. */
  | { readonly type: 'shutdownComplete' };

export type BrokerScope = Scope<BrokerEffect>;

/** The identity and address of a broker. */
export interface BrokerIdentity {
  readonly brokerId: BrokerId;
  readonly rack: string | null;
  readonly host: HostName;
  readonly port: number;
  /** The name of the inter-broker listener, if the broker is in a container network. */
  readonly interBrokerListener?: string | undefined;
  /** The cluster id, as 22 base64 characters. */
  readonly clusterId: string;
}

/** The controller's result for one item: the state that it wrote, or an error. */
export type AlterPartitionResult =
  | { readonly item: AlterPartitionItem; readonly error: null; readonly state: AlterPartitionResponsePartitionData }
  | { readonly item: AlterPartitionItem; readonly error: ErrorName };

/** An ISR change proposed by a leader. */
export interface AlterPartitionItem {
  readonly key: string;
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: PartitionId;
  readonly isr: readonly BrokerId[];
  /** The broker epoch with which each member last fetched, if the controller checks them (KIP-903). */
  readonly brokerEpochs?: readonly BrokerEpoch[];
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
}
