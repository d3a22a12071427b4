import type { BrokerContact, ResponseError } from '../../engine/client/external/activity.ts';
import type { EventId } from '../../engine/machine/contract.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { MessageView, PartitionKey, DisplayEvent } from '../view.ts';
import type { Incident } from '../processing/incidents.ts';
import type { LostAcknowledgmentView } from '../machines-view.ts';

interface GroupRecord {
  readonly groupId: string;
  readonly key: PartitionKey;
  readonly offset: Offset;
}
import type { ProcessorStep } from '../../engine/client/trace.ts';
import type { ShareRecords } from '../share-groups-view.ts';
import type { AddressProblem } from '../network-view.ts';

/** The thing that the user asks "Why?" about. */
export type WhyQuestion =
  /** An event in `View.events`. */
  | { readonly kind: 'event'; readonly id: number }
  /** A line of a process's log. */
  | { readonly kind: 'logLine'; readonly id: number }
  /** A partition's high watermark. */
  | { readonly kind: 'highWatermark'; readonly key: PartitionKey }
  /** A partition's leader and leader epoch, or its lack of a leader. */
  | { readonly kind: 'leader'; readonly key: PartitionKey }
  /**
   * Acknowledged records that a partition lost (`View.losses`). `nth` selects a loss, counting from 1, and defaults to
   * 1.
   */
  | { readonly kind: 'lost'; readonly key: PartitionKey; readonly nth?: number }
  /** A replica's ISR membership. */
  | { readonly kind: 'replica'; readonly key: PartitionKey; readonly brokerId: BrokerId }
  /** A broker, a ZooKeeper server, a controller, a producer or a consumer. */
  | { readonly kind: 'machine'; readonly host: HostName }
  /** A message, identified by `MessageView.id`. */
  | { readonly kind: 'message'; readonly id: number }
  /** A record that a group repeated or skipped (`View.processing`), or any record of a share group. */
  | ({ readonly kind: 'processing' } & GroupRecord)
  /** What limits a run under load. The page answers this from `View.load`. */
  | { readonly kind: 'bottleneck' }
  | { readonly kind: 'controller' }
  | { readonly kind: 'quorum' };

/** The state being explained, as of the time of the question. */
export type WhySubject =
  | { readonly type: 'highWatermarkAt'; readonly key: PartitionKey; readonly offset: Offset }
  | { readonly type: 'leads'; readonly key: PartitionKey; readonly leader: BrokerId; readonly leaderEpoch: LeaderEpoch }
  | { readonly type: 'hasNoLeader'; readonly key: PartitionKey }
  | { readonly type: 'inIsr' | 'outOfIsr'; readonly key: PartitionKey; readonly brokerId: BrokerId }
  | {
      readonly type:
        | 'produceWaits'
        | 'produceDone'
        | 'consumerIdle'
        | 'consumerNotReading'
        | 'machineUp'
        | 'machineDown';
      readonly host: HostName;
    }
  | { readonly type: 'produceRefused'; readonly host: HostName; readonly error: string }
  | { readonly type: 'externalFine' | 'externalFailing'; readonly name: string }
  | { readonly type: 'consumerLags'; readonly host: HostName; readonly lag: number }
  | { readonly type: 'controller'; readonly brokerId: BrokerId }
  | { readonly type: 'noController' | 'quorum' | 'noQuorum' }
  | {
      readonly type: 'message';
      readonly from: HostName;
      readonly to: HostName;
      readonly api: string;
      readonly answer: boolean;
    }
  | ({ readonly type: 'recordRepeated' } & GroupRecord)
  | ({ readonly type: 'shareRecord'; readonly state: ShareRecords['state'] } & GroupRecord)
  | { readonly type: 'shareConsumer'; readonly host: HostName }
  | ({ readonly type: 'committedAt' } & GroupRecord)
  | ({ readonly type: 'recordSkipped' } & GroupRecord)
  | { readonly type: 'recordLost'; readonly key: PartitionKey; readonly offset: Offset; readonly end: Offset }
  | { readonly type: 'event'; readonly host: HostName; readonly event: DisplayEvent };

/** The language-independent content of one sentence: an event, a command, or a fact about the engine's state. */
export type WhyFact =
  | { readonly type: 'event'; readonly host: HostName; readonly event: DisplayEvent }
  | { readonly type: 'command'; readonly command: Command }
  | HighWatermarkFact
  | ClusterFact
  | RejectionFact
  | FenceFact
  | AdminFact
  | ClientFact
  | ApplicationFact
  | ExternalFact;

/** A fact about what an application did with its records. */
export type ApplicationFact =
  | {
      readonly type: 'shareState';
      readonly state: ShareRecords['state'] | 'atLimit' | 'storing';
      readonly client: string;
    }
  | { readonly type: 'shareWork'; readonly key: PartitionKey; readonly offset: Offset; readonly processingMs: number }
  | {
      readonly type: 'shareWait';
      readonly groupId: string;
      readonly on: 'joining' | 'assignment' | 'records' | 'closing';
    }
  | { readonly type: 'incident'; readonly incident: Incident }
  | { readonly type: 'notCommitted'; readonly client: HostName }
  | { readonly type: 'committedFirst'; readonly client: HostName }
  | { readonly type: 'offsetWasReset'; readonly groupId: string; readonly offset: Offset }
  | { readonly type: 'poisonRecord'; readonly key: PartitionKey; readonly offset: Offset }
  | { readonly type: 'retryOutcome'; readonly lost: LostAcknowledgmentView }
  | { readonly type: 'faultWasInjected'; readonly api: string };

/** The errors of real clients that no trace event explains, and whose meaning is stated instead. */
export const ERROR_MEANINGS = [
  'LEADER_NOT_AVAILABLE',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'TOPIC_ALREADY_EXISTS',
  'INVALID_REPLICATION_FACTOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'NOT_CONTROLLER',
  'REBALANCE_IN_PROGRESS',
  'ILLEGAL_GENERATION',
  'UNKNOWN_MEMBER_ID',
  'CONCURRENT_TRANSACTIONS',
  'PRODUCER_FENCED',
] as const;
export type ExplainedError = (typeof ERROR_MEANINGS)[number];

/** A fact about a real client, of which only the connections are known. */
export type ExternalFact =
  | { readonly type: 'externalRequest'; readonly host: HostName }
  | ({ readonly type: 'errorResponse' } & ResponseError)
  | { readonly type: 'errorMeaning'; readonly error: ExplainedError }
  | ({ readonly type: 'connectionLost' } & BrokerContact)
  | { readonly type: 'noResponses'; readonly brokerId: BrokerId }
  | { readonly type: 'noRecentErrors' };

/** A fact that determines a partition's high watermark. */
export type HighWatermarkFact =
  /** A new leader's `own` high watermark has not reached what was committed before its election. */
  | { readonly type: 'committedEarlier'; readonly leader: BrokerId; readonly offset: Offset; readonly own: Offset }
  | { readonly type: 'lowestLogEnd'; readonly isr: readonly BrokerId[]; readonly offset: Offset }
  | {
      readonly type: 'notFetched';
      readonly brokerId: BrokerId;
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
    }
  | {
      readonly type: 'fetchedUpTo';
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly logEndOffset: Offset;
    }
  | { readonly type: 'allCaughtUp'; readonly offset: Offset }
  | { readonly type: 'underMinIsr'; readonly count: number; readonly minIsr: number }
  /** min.insync.replicas exceeds the replica count, so all replicas are required. */
  | {
      readonly type: 'underAllReplicas';
      readonly count: number;
      readonly replicaCount: number;
      readonly minIsr: number;
    }
  | { readonly type: 'leaderDown'; readonly leader: BrokerId }
  /** The elected leader is running, but the log directory of this partition has failed. */
  | { readonly type: 'logOffline'; readonly leader: BrokerId }
  | { readonly type: 'noLeader'; readonly isr: readonly BrokerId[] }
  /** In KRaft mode the ISR can be empty. The partition then waits for the ELR, or else for its last leader. */
  | { readonly type: 'emptyIsr'; readonly elr: readonly BrokerId[]; readonly lastKnownElr: readonly BrokerId[] }
  /** There is no leader, although an eligible replica is alive. */
  | { readonly type: 'electing' }
  | { readonly type: 'beingDeleted' }
  /** The controller has not elected the partition's first leader yet. */
  | { readonly type: 'justCreated' }
  /** The elected leader has not received LeaderAndIsr yet. */
  | { readonly type: 'leaderNotNotified'; readonly leader: BrokerId; readonly leaderEpoch: LeaderEpoch };

export type ClusterFact =
  /** The votes that elected a KRaft controller. `voters` includes the winner. */
  | {
      readonly type: 'votes';
      readonly nodeId: number;
      readonly epoch: number;
      readonly voters: readonly number[];
      readonly voterCount: number;
    }
  /** The quorum epochs from `first` to `last` had no active controller. `candidates` stood in the last of them. */
  | {
      readonly type: 'skippedEpochs';
      readonly first: number;
      readonly last: number;
      readonly candidates: readonly number[];
    }
  /** The follower stays in the ISR until `replica.lag.time.max.ms` expires. */
  | {
      readonly type: 'mayLag';
      readonly brokerId: BrokerId;
      readonly maxLagMs: number;
      readonly untilUs: InstantUs;
      readonly isOver: boolean;
    }
  /** The follower lagged for `replica.lag.time.max.ms`, so its leader requested an ISR shrink. */
  | { readonly type: 'lagged'; readonly brokerId: BrokerId; readonly leader: BrokerId; readonly maxLagMs: number }
  | { readonly type: 'sessionExpired'; readonly brokerId: BrokerId; readonly timeoutMs: number }
  /** The broker is unreachable, but its ZooKeeper session has not expired yet. */
  | { readonly type: 'sessionLasts'; readonly brokerId: BrokerId; readonly timeoutMs: number }
  /** The broker sends no heartbeats, but the active controller has not fenced it yet. */
  | { readonly type: 'fencedAt'; readonly brokerId: BrokerId; readonly timeoutMs: number; readonly atUs: InstantUs }
  | {
      readonly type: 'needsHighWatermark';
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly highWatermark: Offset;
    }
  | { readonly type: 'caughtUp'; readonly brokerId: BrokerId; readonly offset: Offset }
  /** `running` is the largest number of running servers that any one server can reach, including itself. */
  | { readonly type: 'quorum'; readonly running: number; readonly servers: number; readonly needed: number }
  /** The leader's log diverges from this offset on. */
  | { readonly type: 'epochEnded'; readonly leader: BrokerId; readonly offset: Offset }
  | { readonly type: 'notAcknowledged' }
  /** Before leader epochs, a follower truncated to its own high watermark. */
  | { readonly type: 'truncatesToHighWatermark' }
  /** A new controller writes the partition state twice: first without the failed leader, then with the new one. */
  | { readonly type: 'removedFirst'; readonly leaderEpoch: LeaderEpoch }
  /** A Produce request expired in the purgatory. */
  | { readonly type: 'timedOut' }
  /** The chain ends at the scenario's initial setup, or contains only routine timers. */
  | { readonly type: 'scenarioBegan' | 'ordinary' }
  /** No relevant cause was found for a rejection. */
  | { readonly type: 'untraced' }
  /** Where an address leads in a container network, and the general rule behind that. */
  | { readonly type: 'addressProblem'; readonly problem: AddressProblem }
  | { readonly type: 'addressRule'; readonly kind: AddressProblem['kind'] }
  | { readonly type: 'listenerUsed'; readonly listener: string }
  /** The event is older than the history that a served cluster retains. */
  | { readonly type: 'beforeHistory' }
  | { readonly type: 'isLeader'; readonly brokerId: BrokerId }
  /** The message is a plain response, or is sent periodically. */
  | { readonly type: 'answers'; readonly from: HostName; readonly api: string }
  | { readonly type: 'periodicRequest'; readonly from: HostName; readonly api: string }
  | { readonly type: 'starts'; readonly brokerId: BrokerId }
  | { readonly type: 'isrExpansionRequested'; readonly brokerId: BrokerId; readonly leader: BrokerId }
  /** The ISR has not changed since its leader became unreachable. */
  | { readonly type: 'isrUnchanged'; readonly leader: BrokerId }
  | { readonly type: 'lagLimit'; readonly maxLagMs: number }
  | { readonly type: 'lastToReplicate'; readonly brokerId: BrokerId; readonly offset: Offset }
  /** The sender used a stale leader or leader epoch. */
  | { readonly type: 'outOfDate'; readonly from: string }
  /** The sender used a leader epoch that the broker did not know yet. */
  | { readonly type: 'ahead'; readonly from: string; readonly brokerId: BrokerId }
  /**
   * The new leader lacked the records. It was elected from outside the ISR (`outsider`), had not fetched them yet
   * (`member`), or had lost them (`loser`).
   */
  | {
      readonly type: 'notReplicated';
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly end: Offset;
      readonly as: 'outsider' | 'member' | 'loser';
    }
  | {
      readonly type: 'acknowledged';
      readonly client: HostName;
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly end: Offset;
      readonly acks: -1 | 0 | 1;
    };

/** A fact about a broker's state when it rejected a request. */
export type RejectionFact =
  | { readonly type: 'sequenceGap'; readonly brokerId: BrokerId; readonly client: HostName }
  /** The missing batch was rejected by a broker, or was written and then lost. */
  | { readonly type: 'batchRefused'; readonly brokerId: BrokerId; readonly error: string }
  | { readonly type: 'lacksBatch'; readonly brokerId: BrokerId; readonly writer: BrokerId }
  /** The partition is not in the broker's metadata yet, or does not exist. */
  | { readonly type: 'partitionNotInMetadata'; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | { readonly type: 'noSuchPartition'; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | { readonly type: 'startsWithoutMetadata' }
  | { readonly type: 'highWatermarkHeld' }
  /** The broker has been elected but is not acting as leader yet. */
  | { readonly type: 'notLeadingYet'; readonly brokerId: BrokerId }
  /** A follower received a fetch for an offset that only its leader has. */
  | { readonly type: 'followerBehindOffset'; readonly brokerId: BrokerId }
  /** The broker still acts as leader, although the controller has elected another. */
  | { readonly type: 'deposed'; readonly brokerId: BrokerId; readonly leader: BrokerId }
  /** The controller did not consider the broker live: it was shutting down or was not registered. */
  | { readonly type: 'ineligible'; readonly brokerId: BrokerId; readonly isStopping: boolean }
  /** `bound` is the log end offset if `offset` is above the log, otherwise the log start offset. */
  | {
      readonly type: 'outOfRange';
      readonly from: string;
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly bound: Offset;
    };

/** A fact about a stale epoch and what replaced it. */
export type FenceFact =
  | { readonly type: 'oldController'; readonly brokerId: BrokerId; readonly controllerEpoch: number }
  /** `brokerId` is the broker that rejected the request. */
  | { readonly type: 'newerController'; readonly brokerId: BrokerId; readonly controllerEpoch: number }
  /** The controller addressed `brokerId` with an outdated broker epoch. */
  | {
      readonly type: 'oldRegistration';
      readonly controllerId: BrokerId;
      readonly brokerId: BrokerId;
      readonly brokerEpoch: number;
    }
  | { readonly type: 'registeredAgain'; readonly brokerId: BrokerId; readonly brokerEpoch: number }
  | { readonly type: 'oldLeader'; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | {
      readonly type: 'oldProducer';
      readonly client: HostName;
      readonly transactionalId: string;
      readonly producerEpoch: number;
    }
  | { readonly type: 'idTaken'; readonly client: HostName; readonly transactionalId: string };

/** A fact about how an admin command failed, or why. */
export type AdminFact =
  | { readonly type: 'adminRejected'; readonly host: HostName; readonly api: string }
  /** The response reported only that the request timed out. */
  | { readonly type: 'timeoutResponse'; readonly host: HostName; readonly api: string }
  /** The response had no error, but its content made the tool stop. */
  | { readonly type: 'stoppedAt'; readonly host: HostName; readonly api: string }
  | { readonly type: 'gaveUp'; readonly waitedMs: number }
  | { readonly type: 'commandIssued'; readonly name: Command['type']; readonly atUs: InstantUs }
  | { readonly type: 'noSuchTopic'; readonly topic: string }
  | { readonly type: 'tooFewBrokers'; readonly count: number; readonly replicationFactor: number }
  | { readonly type: 'alreadyPreferred'; readonly key: PartitionKey; readonly leader: BrokerId }
  | { readonly type: 'preferredUnavailable'; readonly brokerId: BrokerId }
  | { readonly type: 'noReplicaAlive'; readonly key: PartitionKey }
  | { readonly type: 'groupActive'; readonly group: string }
  | { readonly type: 'controllerNeeded'; readonly brokerId: BrokerId };

export type ClientFact =
  | { readonly type: 'requestAt'; readonly client: HostName; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | {
      readonly type: 'acksAll';
      readonly brokerId: BrokerId;
      readonly requiredOffset: Offset;
      readonly highWatermark: Offset;
    }
  | { readonly type: 'recordsWait'; readonly client: HostName; readonly count: number; readonly key: PartitionKey }
  | { readonly type: 'throttled'; readonly client: HostName; readonly brokerId: BrokerId }
  | { readonly type: 'lingers'; readonly client: HostName }
  /** A transactional producer's call is blocked until its coordinator responds. */
  | { readonly type: 'awaitsCoordinator'; readonly transactionalId: string; readonly operation: string }
  | { readonly type: 'allAcknowledged'; readonly client: HostName; readonly count: number }
  | {
      readonly type: 'membersAndPartitions';
      readonly group: string;
      readonly members: number;
      readonly partitions: number;
    }
  | { readonly type: 'oneMemberEach' }
  /** The coordinator has assigned these partitions. The consumer learns of them in the next response. */
  | { readonly type: 'assigned'; readonly client: HostName; readonly partitions: readonly PartitionKey[] }
  | { readonly type: 'readAll'; readonly client: HostName; readonly key: PartitionKey; readonly position: Offset }
  | { readonly type: 'uncommittedRecords'; readonly key: PartitionKey; readonly count: number }
  | { readonly type: 'paused'; readonly client: HostName }
  | { readonly type: 'processing'; readonly client: HostName; readonly processingMs: number; readonly waiting: number }
  | {
      readonly type: 'behind';
      readonly client: HostName;
      readonly key: PartitionKey;
      readonly position: Offset;
      readonly highWatermark: Offset;
    }
  | { readonly type: 'fetchInFlight'; readonly client: HostName; readonly brokerId: BrokerId }
  | { readonly type: 'openTransaction'; readonly key: PartitionKey; readonly offset: Offset }
  /** `readsOn` is true if members keep consuming and revoke only the partitions that move. */
  | { readonly type: 'rebalancing'; readonly group: string; readonly keepsConsuming: boolean }
  | {
      readonly type: 'processorStep';
      readonly client: HostName;
      readonly step: Exclude<ProcessorStep, 'reading' | 'processing'>;
    }
  | { readonly type: 'noGroupYet' | 'looksUp' | 'seeks'; readonly client: HostName };

/** The result of an explanation rule. */
export interface Explanation {
  readonly subject: WhySubject;
  readonly steps: readonly WhyStep[];
  readonly losses?: readonly LossEvent[];
}

/** Records that a partition lost together, from one cause. */
export interface LossEvent {
  /** When the first of the records was found to be lost. */
  readonly atUs: InstantUs;
  readonly recordCount: number;
}

/** One sentence of an explanation, with the things that it links to. */
export interface WhyStep {
  readonly fact: WhyFact;
  /** The event to seek to, or null if none was found in the searched part of the run. */
  readonly event: EventId | null;
  /** The machine to select on the stage. */
  readonly host: HostName | null;
  readonly key: PartitionKey | null;
  /** The message that caused the fact. */
  readonly message: MessageView | null;
}

export interface WhyAnswer {
  readonly question: WhyQuestion;
  /** The simulated time that the explanation applies to. */
  readonly atUs: InstantUs;
  readonly subject: WhySubject;
  /** Ordered from the current state back to the root cause. There are at most `MAX_STEPS`. */
  readonly steps: readonly WhyStep[];
  /** For a question about lost records, all losses of the partition in order. The steps explain only one of them. */
  readonly losses?: readonly LossEvent[];
}

export const MAX_STEPS = 7;
