import type { Packet, TraceRecord } from '../machine/contract.ts';
import { resolveFeatures, type Features, type FeatureSwitches } from '../protocol/features.ts';
import { acknowledgedRecords } from './acknowledged-records.ts';
import { committedPrefix } from './committed-prefix.ts';
import { consumedInOrder } from './consumed-in-order.ts';
import { consumersBelowHighWatermark } from './consumers-below-high-watermark.ts';
import { epochsNeverGoBack } from './epochs-never-go-back.ts';
import type { InvariantViolation, CheckerState, EventType, Invariant, Loss, TraceObserver } from './invariant.ts';
import { trackCleaning } from './cleaned-below.ts';
import { trackPermittedLosses } from './permitted-losses.ts';
import { newLostTails, trackLostTails } from './lost-tails.ts';
import { groupsOutliveCoordinators } from './groups-outlive-coordinators.ts';
import { deliveryAsConfigured } from './delivery-as-configured.ts';
import { oneOwnerAGeneration } from './one-owner-a-generation.ts';
import { isrWithinReplicas } from './isr-within-replicas.ts';
import { logMatching } from './log-matching.ts';
import { oneLeaderAnEpoch } from './one-leader-an-epoch.ts';
import { newTopicIdentities, withUniqueTopicName } from './topic-identities.ts';
import { applyToShadowLogs, newShadowLogs } from './shadow-logs.ts';
import { producedInOrder } from './produced-in-order.ts';
import { readCommitted } from './read-committed.ts';
import { sequencesWithoutGaps } from './sequences-without-gaps.ts';
import { znodesKeepTheirRules } from './znodes-keep-their-rules.ts';
import { zooKeeperAgreement } from './zookeeper-agreement.ts';
import { newShadowMetadataLogs, applyToShadowMetadataLogs } from './shadow-metadata-logs.ts';
import {
  oneQuorumLeaderAnEpoch,
  metadataLogMatching,
  committedMetadataSurvives,
  equalMetadataImages,
} from './quorum.ts';
import { elrHasCommittedRecords } from './elr-has-committed-records.ts';
import { writtenOnce } from './written-once.ts';
import { isrHasCommittedRecords } from './isr-has-committed-records.ts';
import { uncleanOnlyIfAllowed } from './unclean-only-if-allowed.ts';
import { acksNeedMinIsr } from './acks-need-min-isr.ts';
import { staleControllersRejected } from './stale-controllers-rejected.ts';
import { newPartitionStates, PARTITION_STATE_EVENTS, trackPartitionStates } from './partition-states.ts';
import {
  newRequestedConfigs,
  readCommands,
  requestsAllAcks,
  requestsReadCommitted,
  type CheckedRun,
} from './requested-configs.ts';
import { exemptLostMetadata, trackMetadataDamage } from './lost-metadata.ts';
import { DELETION_TRACKER, isForgotten } from './deleted-topics.ts';
import { oneHolderARecord, acknowledgedNotRedelivered, shareStartSkipsNothing } from './share-records.ts';

/** Checks all invariants against a run's trace. It is a mutable observer and not part of the engine state. */
export interface Checker {
  readonly checkerState: CheckerState;
  readonly invariants: readonly Invariant[];
  /** The observers of each event type, in the order in which they are called. */
  readonly observers: ReadonlyMap<EventType, readonly TraceObserver[]>;
  readonly packetReaders: readonly Invariant[];
}

/** Creates a checker for a world. It must observe the trace from time zero, and reads the world's commands as they are issued. */
export function newChecker(run: CheckedRun): Checker {
  const { features = {}, mode } = run.scenario.cluster;
  return createChecker(resolveFeatures(features, mode), run);
}

/** Creates a checker for a trace whose configs are unknown. It assumes that they permit whatever a config can permit. */
export function newTraceChecker(features: FeatureSwitches = {}, mode: 'zookeeper' | 'kraft' = 'zookeeper'): Checker {
  return createChecker(resolveFeatures(features, mode), null);
}

function createChecker(features: Features, run: CheckedRun | null): Checker {
  const checkerState: CheckerState = {
    features,
    isKRaft: features.release !== '3.9',
    requested: newRequestedConfigs(run),
    states: newPartitionStates(),
    logs: newShadowLogs(),
    topics: newTopicIdentities(),
    highWatermarks: new Map(),
    committed: new Map(),
    committedLate: new Map(),
    unclean: new Map(),
    lostCommitted: new Set(),
    acknowledged: new Map(),
    cleanedBelow: new Map(),
    lostTails: newLostTails(),
    metadataLogs: newShadowMetadataLogs(),
    diverged: new Set(),
    metadataDamage: { staticVoters: new Set(), isDamaged: false, isLost: false },
    misledProducers: new Set(),
    exemptions: new Map(),
    losses: [],
    leaderAcks: new Map(),
    permittedLosses: [],
    violations: [],
    brokerOfHost: new Map(),
    isr: new Map(),
  };
  const invariants = [
    oneLeaderAnEpoch(),
    epochsNeverGoBack(),
    isrWithinReplicas(),
    committedPrefix(),
    logMatching(),
    acknowledgedRecords(),
    consumersBelowHighWatermark(),
    groupsOutliveCoordinators(),
    oneOwnerAGeneration(),
    deliveryAsConfigured(),
    consumedInOrder(),
    zooKeeperAgreement(),
    znodesKeepTheirRules(),
    sequencesWithoutGaps(),
    producedInOrder(),
    readCommitted(),
    oneQuorumLeaderAnEpoch(),
    metadataLogMatching(),
    committedMetadataSurvives(),
    equalMetadataImages(),
    elrHasCommittedRecords(),
    writtenOnce(),
    isrHasCommittedRecords(),
    uncleanOnlyIfAllowed(),
    acksNeedMinIsr(),
    staleControllersRejected(),
    oneHolderARecord(),
    acknowledgedNotRedelivered(),
    shareStartSkipsNothing(),
  ];
  const observers = new Map<EventType, TraceObserver[]>();
  for (const observer of [...TRACKERS, ...invariants, METADATA_LOG_TRACKER])
    for (const type of observer.events) observers.set(type, [...(observers.get(type) ?? []), observer]);
  const packetReaders = checkerState.isKRaft ? [] : invariants.filter((invariant) => 'onPacket' in invariant);
  return { checkerState, invariants, observers, packetReaders };
}

/** These update the checker state before the invariants see an event. The first two need the logs from before it. */
const TRACKERS: readonly TraceObserver[] = [
  {
    events: [
      'PoweredOff',
      'DiskReplaced',
      'PageCorrupted',
      'LogDirFailed',
      'BrokerStarting',
      'LogRecovered',
      'LogTruncated',
      'BecameLeader',
    ],
    onTrace: (record, checkerState) => trackLostTails(checkerState.lostTails, checkerState, record),
  },
  {
    events: [
      'BecameLeader',
      'RecordsAcknowledged',
      'LogTruncated',
      'LogRecovered',
      'ReplicaStopped',
      'DiskReplaced',
      'TopicDeletionQueued',
      'TopicDeleted',
    ],
    onTrace: (record, checkerState) => trackPermittedLosses(checkerState, record),
  },
  {
    events: ['BrokerStarting'],
    onTrace({ host, event }, { brokerOfHost }) {
      if (event.type === 'BrokerStarting') brokerOfHost.set(host, event.brokerId);
    },
  },
  {
    events: ['RecordsAppended', 'LogTruncated', 'LogRecovered', 'ReplicaStopped'],
    onTrace: ({ event }, { logs }) => applyToShadowLogs(logs, event),
  },
  {
    events: ['LogCleaningStarted', 'LogCleaned', 'SegmentsDeleted', 'LogStartOffsetIncremented', 'LogRecovered'],
    onTrace: (record, checkerState) => trackCleaning(checkerState, record),
  },
  {
    events: ['DiskReplaced'],
    onTrace({ host }, { logs, brokerOfHost }) {
      for (const replicas of logs.partitions.values()) replicas.delete(brokerOfHost.get(host) ?? -1);
    },
  },
  { events: ['ZooKeeperLooking', 'RaftRoleChanged', 'DiskReplaced', 'PageCorrupted'], onTrace: trackMetadataDamage },
  {
    events: ['FaultTriggered'],
    onTrace({ host, event }, { misledProducers }) {
      if (event.type === 'FaultTriggered' && event.api === 'Produce' && event.error !== null) misledProducers.add(host);
    },
  },
  { events: PARTITION_STATE_EVENTS, onTrace: trackPartitionStates },
  DELETION_TRACKER,
];

/** The quorum's invariants compare an event with the metadata logs from before it, so these are updated last. */
const METADATA_LOG_TRACKER: TraceObserver = {
  events: ['MetadataBatchAppended', 'MetadataLogOpened', 'MetadataLogTruncated'],
  onTrace: ({ event }, { metadataLogs }) => applyToShadowMetadataLogs(metadataLogs, event),
};

/** Processes one trace record. */
export function observe({ checkerState, observers }: Checker, original: TraceRecord): void {
  readCommands(checkerState.requested, original.id.atUs);
  const record = asConfigured(checkerState, withUniqueTopicName(checkerState, original));
  const violationCount = checkerState.violations.length;
  if (isForgotten(checkerState, record)) return;
  for (const observer of observers.get(record.event.type) ?? []) observer.onTrace(record, checkerState);
  exemptLostMetadata(checkerState, violationCount);
}

/** Returns a client's event with the guarantee that its configs request, if the event names a weaker one. */
function asConfigured({ requested }: CheckerState, record: TraceRecord): TraceRecord {
  const { event } = record;
  if (event.type === 'RecordsAcknowledged' && event.acks !== -1 && requestsAllAcks(requested, event.client))
    return { ...record, event: { ...event, acks: -1 } };
  if (
    event.type === 'RecordsConsumed' &&
    event.isolation !== 'read_committed' &&
    requestsReadCommitted(requested, event.client)
  )
    return { ...record, event: { ...event, isolation: 'read_committed' } };
  return record;
}

/** Processes packets as they are sent. Only ZooKeeper mode has an invariant that reads them. */
export function observePackets({ checkerState, packetReaders }: Checker, packets: readonly Packet[]): void {
  for (const invariant of packetReaders) for (const packet of packets) invariant.onPacket?.(packet, checkerState);
}

/** Reads all commands that have been issued. The caller may then drop them from the world. */
export function observeCommands({ checkerState }: Checker): void {
  readCommands(checkerState.requested, Infinity);
}

export function violationsOf(checker: Checker): readonly InvariantViolation[] {
  return checker.checkerState.violations;
}

export function lossesOf(checker: Checker): readonly Loss[] {
  return checker.checkerState.losses;
}
