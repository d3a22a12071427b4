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

/**
 * The inputs of a broker. The process accepts connections and passes on one request per connection at a time. For each,
 * the broker emits exactly one `respond`, `finish` or `closeRequest` effect with the same id. The broker knows no
 * control plane: metadata arrives through `applyDelta`. `owners.ts` lists the owners of its timers and connections.
 */
export type BrokerInput =
  | BrokerRequest
  /** The broker has registered (again); the epoch is the czxid of `/brokers/ids/N`. */
  | { readonly type: 'registered'; readonly brokerEpoch: BrokerEpoch }
  /** Controlled shutdown begins: from now on no fetcher is started (ReplicaManager.isShuttingDown). */
  | { readonly type: 'shutdownStarted' }
  /** Stop for good: fetchers and timers go, files are written, `.kafka_cleanshutdown` last. */
  | { readonly type: 'shutdown' }
  /** The topics of `createTopics` are written, or refused; REQUEST_TIMED_OUT says that one is written and not known here yet. */
  | TopicsCreated
  /** The result of a `writeIsr` effect. */
  | { readonly type: 'isrWritten'; readonly answer: AlterPartitionAnswer }
  | SystemInput<WireMessage, never>;

export interface TopicsCreated {
  readonly type: 'topicsCreated';
  readonly creation: number;
  readonly results: readonly { readonly topic: string; readonly error: ErrorName }[];
}

export interface BrokerRequest {
  readonly type: 'request';
  /** Unique among the requests under way. */
  readonly requestId: number;
  readonly frame: RequestFrame;
  /** Where the connection comes from; members of groups are described with it. */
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
  | {
      readonly [Api in ApiName]: {
        readonly type: 'respond';
        readonly requestId: number;
        readonly api: Api;
        readonly body: ResponseBodies[Api];
      };
    }[ApiName]
  /** Done without an answer: Produce with acks=0. */
  | { readonly type: 'finish'; readonly requestId: number }
  /** Produce with acks=0 that failed: the only way to tell the producer is to close its connection. */
  | { readonly type: 'closeRequest'; readonly requestId: number }
  /** Configs of the broker, or of a topic, are others from now on: the controller in the same process goes by them too. */
  | { readonly type: 'configured'; readonly configs: ConfigTexts }
  | { readonly type: 'topicConfigured'; readonly topic: string; readonly uncleanElection: boolean }
  /** Create these topics in ZooKeeper; `topicsCreated` tells of the same number. */
  | {
      readonly type: 'createTopics';
      readonly creation: number;
      readonly topics: readonly CreateTopicsRequestCreatableTopic[];
    }
  /** After `shutdown`: all files are on the device. */
  | { readonly type: 'shutdownComplete' };

export type BrokerScope = Scope<BrokerEffect>;

/** Who this broker is. */
export interface BrokerIdentity {
  readonly brokerId: BrokerId;
  readonly rack: string | null;
  readonly host: HostName;
  readonly port: number;
  /** 22 characters of base64. */
  readonly clusterId: string;
}

/** The controller's word on one item: the state it wrote, or an error. */
export type AlterPartitionAnswer =
  | { readonly item: AlterPartitionItem; readonly error: null; readonly state: AlterPartitionResponsePartitionData }
  | { readonly item: AlterPartitionItem; readonly error: ErrorName };

/** One ISR change that a leader wants. */
export interface AlterPartitionItem {
  readonly key: string;
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: PartitionId;
  readonly isr: readonly BrokerId[];
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
}
