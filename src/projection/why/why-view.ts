import type { EventId } from '../../engine/machine/contract.ts';
import type { BrokerId, HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { MessageView, PartitionKey, ToldEvent } from '../view.ts';

/** What a reader points at when he asks Why? */
export type WhyQuestion =
  /** An event of `View.events`, by its id. */
  | { readonly kind: 'event'; readonly id: number }
  /** The water of a partition: why it stands there, or rose. */
  | { readonly kind: 'highWatermark'; readonly key: PartitionKey }
  /** Who leads a partition in which epoch, or why nobody does. */
  | { readonly kind: 'leader'; readonly key: PartitionKey }
  /** Acknowledged records that a partition has lost (`View.losses`). `nth`: which of its losses, from 1; the first unless it is given. */
  | { readonly kind: 'lost'; readonly key: PartitionKey; readonly nth?: number }
  /** An entry of the ISR, or a replica that is not in it. */
  | { readonly kind: 'replica'; readonly key: PartitionKey; readonly brokerId: BrokerId }
  /** A broker, a ZooKeeper server, a producer or a consumer. */
  | { readonly kind: 'machine'; readonly host: HostName }
  /** By its id (`MessageView`). */
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'controller' }
  | { readonly kind: 'quorum' };

/** What is so, as the engine had it at the moment of the question: the answer explains this. */
export type WhySubject =
  | { readonly type: 'waterStands'; readonly key: PartitionKey; readonly offset: Offset }
  | { readonly type: 'leads'; readonly key: PartitionKey; readonly leader: BrokerId; readonly leaderEpoch: LeaderEpoch }
  | { readonly type: 'nobodyLeads'; readonly key: PartitionKey }
  | { readonly type: 'inIsr' | 'outOfIsr'; readonly key: PartitionKey; readonly brokerId: BrokerId }
  | {
      readonly type: 'produceWaits' | 'produceDone' | 'consumerIdle' | 'consumerStands' | 'machineUp' | 'machineDown';
      readonly host: HostName;
    }
  | { readonly type: 'produceRefused'; readonly host: HostName; readonly error: string }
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
  | { readonly type: 'recordLost'; readonly key: PartitionKey; readonly offset: Offset; readonly end: Offset }
  | { readonly type: 'event'; readonly host: HostName; readonly event: ToldEvent };

/** One thing that explains: an event that happened, a command, or a fact in the engine's state. Words are made of it in the reader's language. */
export type WhyFact =
  | { readonly type: 'event'; readonly host: HostName; readonly event: ToldEvent }
  | { readonly type: 'command'; readonly command: Command }
  | WaterFact
  | ClusterFact
  | RefusalFact
  | FenceFact
  | AdminFact
  | ClientFact;

/** Why the water of a partition stands where it stands. */
export type WaterFact =
  | { readonly type: 'leastEnd'; readonly isr: readonly BrokerId[]; readonly offset: Offset }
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
  | { readonly type: 'allHave'; readonly offset: Offset }
  | { readonly type: 'underMinIsr'; readonly count: number; readonly minIsr: number }
  /** min.insync.replicas is more than there are replicas, and so asks for all of them. */
  | {
      readonly type: 'underAllReplicas';
      readonly count: number;
      readonly replicaCount: number;
      readonly minIsr: number;
    }
  | { readonly type: 'leaderDown'; readonly leader: BrokerId }
  /** The broker that is to lead runs, and the directory with this log has failed. */
  | { readonly type: 'logOffline'; readonly leader: BrokerId }
  | { readonly type: 'noLeader'; readonly isr: readonly BrokerId[] }
  /** Nobody leads, though one who may is alive. */
  | { readonly type: 'electing' }
  /** The controller has yet to choose its first leader. */
  | { readonly type: 'justCreated' }
  /** Elected, and not told yet. */
  | { readonly type: 'hearsLater'; readonly leader: BrokerId; readonly leaderEpoch: LeaderEpoch };

export type ClusterFact =
  /** It stays in the ISR for as long as `replica.lag.time.max.ms` lets it. */
  | {
      readonly type: 'mayLag';
      readonly brokerId: BrokerId;
      readonly maxLagMs: number;
      readonly untilUs: InstantUs;
      readonly isOver: boolean;
    }
  /** A follower was not caught up for `replica.lag.time.max.ms`, and its leader asked to take it out of the ISR. */
  | { readonly type: 'lagged'; readonly brokerId: BrokerId; readonly leader: BrokerId; readonly maxLagMs: number }
  | { readonly type: 'sessionExpired'; readonly brokerId: BrokerId; readonly timeoutMs: number }
  /** ZooKeeper still counts on a broker that says nothing. */
  | { readonly type: 'sessionLasts'; readonly brokerId: BrokerId; readonly timeoutMs: number }
  | {
      readonly type: 'needsHighWatermark';
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly highWatermark: Offset;
    }
  | { readonly type: 'caughtUp'; readonly brokerId: BrokerId; readonly offset: Offset }
  /** `running`: the most servers that run and reach one of them. */
  | { readonly type: 'quorum'; readonly running: number; readonly servers: number; readonly needed: number }
  /** The leader's log has another history from there on. */
  | { readonly type: 'epochEnded'; readonly leader: BrokerId; readonly offset: Offset }
  | { readonly type: 'notPromised' }
  /** The rule before leader epochs: a follower keeps only what is below its own high watermark. */
  | { readonly type: 'cutsToWater' }
  /** A new controller writes the state of a partition twice: without the leader that is gone, then with the one that it elects. */
  | { readonly type: 'removedFirst'; readonly leaderEpoch: LeaderEpoch }
  /** A produce request was in the purgatory until its time was over. */
  | { readonly type: 'timedOut' }
  /** A way that ends where the scenario switches its machines on, and one in which nothing but time led on. */
  | { readonly type: 'scenarioBegan' | 'ordinary' }
  /** What is not ordinary, and whose way leads to nothing worth telling. */
  | { readonly type: 'untraced' }
  | { readonly type: 'isLeader'; readonly brokerId: BrokerId }
  /** A message that only answers another one, or is said again and again. */
  | { readonly type: 'answers'; readonly from: HostName; readonly api: string }
  | { readonly type: 'saysAgain'; readonly from: HostName; readonly api: string }
  | { readonly type: 'starts'; readonly brokerId: BrokerId }
  | { readonly type: 'askedIn'; readonly brokerId: BrokerId; readonly leader: BrokerId }
  /** Nobody has changed it since its leader fell silent. */
  | { readonly type: 'isrStands'; readonly leader: BrokerId }
  | { readonly type: 'staysWhile'; readonly maxLagMs: number }
  | { readonly type: 'lastToCopy'; readonly brokerId: BrokerId; readonly offset: Offset }
  /** It went by an epoch or a leader that was over. */
  | { readonly type: 'outOfDate'; readonly from: string }
  /** It named an epoch that the one who was asked had not heard of. */
  | { readonly type: 'ahead'; readonly from: string; readonly brokerId: BrokerId }
  /** Why the new leader lacked them: it was elected from outside the ISR, was in it before it had copied them, or had lost its copy. */
  | {
      readonly type: 'notCopied';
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

/** What a broker went by when it refused a request. */
export type RefusalFact =
  | { readonly type: 'sequenceGap'; readonly brokerId: BrokerId; readonly client: HostName }
  /** The batch that is missing: who refused it, or who had written it. */
  | { readonly type: 'batchRefused'; readonly brokerId: BrokerId; readonly error: string }
  | { readonly type: 'lacksBatch'; readonly brokerId: BrokerId; readonly writer: BrokerId }
  /** It is not in the broker's metadata: not yet, or not at all. */
  | { readonly type: 'unheardOf'; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | { readonly type: 'noSuchPartition'; readonly brokerId: BrokerId; readonly key: PartitionKey }
  | { readonly type: 'startsBlank' }
  | { readonly type: 'waterHeld' }
  /** The controller has elected it, and it does not act as the leader yet. */
  | { readonly type: 'leadsUnawares'; readonly brokerId: BrokerId }
  /** A follower was asked for an offset that its leader has. */
  | { readonly type: 'followsBehind'; readonly brokerId: BrokerId }
  /** It acts as the leader, and the controller has elected another one. */
  | { readonly type: 'deposed'; readonly brokerId: BrokerId; readonly leader: BrokerId }
  /** The controller did not count it as live: it had asked to shut down, or had no registration. */
  | { readonly type: 'ineligible'; readonly brokerId: BrokerId; readonly isStopping: boolean }
  /** `bound`: the end of the log for an offset above it, else its start. */
  | {
      readonly type: 'outOfRange';
      readonly from: string;
      readonly brokerId: BrokerId;
      readonly offset: Offset;
      readonly bound: Offset;
    };

/** Whose epoch is over, and who ended it. */
export type FenceFact =
  | { readonly type: 'oldController'; readonly brokerId: BrokerId; readonly controllerEpoch: number }
  /** `brokerId` is the one that refuses. */
  | { readonly type: 'newerController'; readonly brokerId: BrokerId; readonly controllerEpoch: number }
  /** A request for `brokerId`, by the broker epoch that the controller knew. */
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

/** What became of a command of the admin client, and what stood in its way. */
export type AdminFact =
  | { readonly type: 'turnedDown'; readonly host: HostName; readonly api: string }
  /** The answer says only that the request's time is over. */
  | { readonly type: 'answeredLate'; readonly host: HostName; readonly api: string }
  /** The answer had no error; what it said made the tool stop. */
  | { readonly type: 'stoppedAt'; readonly host: HostName; readonly api: string }
  | { readonly type: 'gaveUp'; readonly waitedMs: number }
  | { readonly type: 'commandGiven'; readonly name: Command['type']; readonly atUs: InstantUs }
  | { readonly type: 'noSuchTopic'; readonly topic: string }
  | { readonly type: 'tooFewBrokers'; readonly count: number; readonly replicationFactor: number }
  | { readonly type: 'ledAlready'; readonly key: PartitionKey; readonly leader: BrokerId }
  | { readonly type: 'preferredUnfit'; readonly brokerId: BrokerId }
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
  | { readonly type: 'lingers'; readonly client: HostName }
  /** A call of a transactional producer returns when its coordinator has answered. */
  | { readonly type: 'awaitsCoordinator'; readonly transactionalId: string; readonly operation: string }
  | { readonly type: 'allAcknowledged'; readonly client: HostName; readonly count: number }
  | {
      readonly type: 'membersAndPartitions';
      readonly group: string;
      readonly members: number;
      readonly partitions: number;
    }
  | { readonly type: 'oneMemberEach' }
  /** The coordinator has given it these; it hears of it with the next answer. */
  | { readonly type: 'assigned'; readonly client: HostName; readonly partitions: readonly PartitionKey[] }
  | { readonly type: 'readAll'; readonly client: HostName; readonly key: PartitionKey; readonly position: Offset }
  | { readonly type: 'dryRecords'; readonly key: PartitionKey; readonly count: number }
  | { readonly type: 'paused'; readonly client: HostName }
  | { readonly type: 'processing'; readonly client: HostName; readonly processingMs: number; readonly waiting: number }
  | {
      readonly type: 'behind';
      readonly client: HostName;
      readonly key: PartitionKey;
      readonly position: Offset;
      readonly highWatermark: Offset;
    }
  | { readonly type: 'onTheWay'; readonly client: HostName; readonly brokerId: BrokerId }
  | { readonly type: 'openTransaction'; readonly key: PartitionKey; readonly offset: Offset }
  /** `readsOn`: its members keep their partitions meanwhile, and give up only what moves. */
  | { readonly type: 'rebalancing'; readonly group: string; readonly readsOn: boolean }
  | { readonly type: 'noGroupYet' | 'looksUp' | 'seeks'; readonly client: HostName };

/** What a rule gives. */
export interface Explained {
  readonly subject: WhySubject;
  readonly steps: readonly WhyStep[];
  readonly losses?: readonly OneLoss[];
}

/** Records that a partition lost together, for one reason. */
export interface OneLoss {
  /** When the first of them was found to be gone. */
  readonly atUs: InstantUs;
  readonly recordCount: number;
}

/** One sentence of an answer, and where it leads. */
export interface WhyStep {
  readonly fact: WhyFact;
  /** The event that made it so: enough to seek there. Null where nothing of it is left in the run that was looked through. */
  readonly event: EventId | null;
  /** Who has to do with it, to be selected on the stage. */
  readonly host: HostName | null;
  readonly key: PartitionKey | null;
  /** The message that brought it about. */
  readonly message: MessageView | null;
}

export interface WhyAnswer {
  readonly question: WhyQuestion;
  /** The moment of which it is the answer. */
  readonly atUs: InstantUs;
  readonly subject: WhySubject;
  /** From what is so now back to what it came from; at most `GREATEST_STEPS`. */
  readonly steps: readonly WhyStep[];
  /** Of a question for lost records: all losses of the partition, in order. The answer is of one, and each has its own. */
  readonly losses?: readonly OneLoss[];
}

export const GREATEST_STEPS = 7;
