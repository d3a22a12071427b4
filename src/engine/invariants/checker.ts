import type { TraceRecord } from '../machine/contract.ts';
import { resolveFeatures, type FeatureSwitches } from '../protocol/features.ts';
import { acknowledgedRecords } from './acknowledged-records.ts';
import { committedPrefix } from './committed-prefix.ts';
import { consumedInOrder } from './consumed-in-order.ts';
import { consumersBelowHighWatermark } from './consumers-below-high-watermark.ts';
import { epochsNeverGoBack } from './epochs-never-go-back.ts';
import type { InvariantViolation, CheckerState, Invariant, Loss } from './invariant.ts';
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

/** Checks all invariants against a run's trace. It is a mutable observer and not part of the engine state. */
export interface Checker {
  readonly checkerState: CheckerState;
  readonly invariants: readonly Invariant[];
}

/** Creates a checker for a cluster with the given feature switches. */
export function newChecker(features: FeatureSwitches = {}): Checker {
  const checkerState: CheckerState = {
    features: resolveFeatures(features),
    logs: newShadowLogs(),
    topics: newTopicIdentities(),
    highWatermarks: new Map(),
    committed: new Map(),
    committedLate: new Map(),
    unclean: new Set(),
    acknowledged: new Map(),
    cleanedBelow: new Map(),
    lostTails: newLostTails(),
    metadataLogs: newShadowMetadataLogs(),
    diverged: new Set(),
    losses: [],
    leaderAcks: new Map(),
    permittedLosses: [],
    violations: [],
    brokerOfHost: new Map(),
    isr: new Map(),
  };
  return {
    checkerState,
    invariants: [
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
    ],
  };
}

/** Processes one trace record. The checker state is updated first, so that invariants see the state after the event. Only the metadata logs are updated last. */
export function observe(checker: Checker, original: TraceRecord): void {
  const record = withUniqueTopicName(checker.checkerState, original);
  const { event } = record;
  trackLostTails(checker.checkerState.lostTails, checker.checkerState, record);
  trackPermittedLosses(checker.checkerState, record);
  if (event.type === 'BrokerStarting') checker.checkerState.brokerOfHost.set(record.host, event.brokerId);
  applyToShadowLogs(checker.checkerState.logs, event);
  trackCleaning(checker.checkerState, record);
  for (const invariant of checker.invariants) invariant.onTrace(record, checker.checkerState);
  applyToShadowMetadataLogs(checker.checkerState.metadataLogs, event);
}

export function violationsOf(checker: Checker): readonly InvariantViolation[] {
  return checker.checkerState.violations;
}

export function lossesOf(checker: Checker): readonly Loss[] {
  return checker.checkerState.losses;
}
