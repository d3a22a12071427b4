import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { repairOf } from '../../diagnosis/repair.ts';
import { isDown } from '../../leading-replica.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { PartitionView } from '../../view.ts';
import { describeRepair, describeSituation } from './describe-situation.ts';
import { describeFailoverStep } from './failover-steps.ts';
import { rowsUnavailableWith } from './narrated-partition.ts';
import type { NarrationInput, Report, ReportText } from './report.ts';
import { subjectsOfSituation } from './report-subject.ts';
import { isPartitionChange, questionAbout, waitingPreferredLeader, type Situation } from './situation.ts';

type Rank = Pick<Report, 'role' | 'priority' | 'laterPriority'>;

const OUTAGE: Rank = { role: 'wait', priority: 'outage' };
const LOSS: Rank = { role: 'outcome', priority: 'loss' };
const RECOVERY: Rank = { role: 'outcome', priority: 'summary', laterPriority: 'condition' };
const AT_REST: Rank = { role: 'state', priority: 'background', laterPriority: 'background' };

const RANKS: Readonly<Record<Situation['kind'], Rank>> = {
  lost: LOSS,
  rolledBack: LOSS,
  diverged: { ...LOSS, role: 'wait' },
  leaderDown: OUTAGE,
  notifying: OUTAGE,
  deleting: OUTAGE,
  waiting: OUTAGE,
  belowMinIsr: OUTAGE,
  noQuorum: OUTAGE,
  catchingUp: { ...RECOVERY, role: 'wait' },
  elected: RECOVERY,
  rejoined: RECOVERY,
  underReplicated: { ...RECOVERY, priority: 'reaction' },
  moving: { role: 'wait', priority: 'condition', laterPriority: 'condition' },
  healthy: AT_REST,
  empty: AT_REST,
};

/** These headlines do not name their partition, and may be false of the other rows of Cluster. */
const OF_UNNAMED_PARTITION: ReadonlySet<Situation['kind']> = new Set(['waiting', 'notifying', 'rejoined', 'diverged']);

const OLD_LOSS: Rank = { role: 'state', priority: 'condition', laterPriority: 'condition' };

/** Returns the report on the narrated partition. There always is one. */
export function partitionReport(input: NarrationInput, situation: Situation): Report {
  const text = describe(input, situation);
  return {
    ...(situation.kind === 'lost' && !situation.isRecent ? OLD_LOSS : RANKS[situation.kind]),
    ...text,
    ...describeFailoverStep(input, situation),
    atUs: startOf(input, situation),
    question: questionAbout(situation),
    about: subjectsOfSituation(situation),
  };
}

function startOf({ view }: NarrationInput, situation: Situation): number {
  if ('atUs' in situation) return situation.atUs;
  if (situation.kind === 'leaderDown' && situation.outage.cause === 'leaderDown' && situation.leader !== null)
    return situation.leader.processSinceUs;
  if (situation.kind === 'healthy' || !('key' in situation)) return 0;
  // An expansion that the leader has yet to learn of is not the start of the under-replication that it will end.
  const began = view.events.findLast(
    (entry) =>
      isPartitionChange(entry) &&
      partitionOf(entry) === situation.key &&
      !(entry.event.type === 'IsrChanged' && entry.event.isr.length > entry.event.previousIsr.length),
  );
  return began?.atUs ?? 0;
}

function describe(input: NarrationInput, situation: Situation): ReportText {
  const { view, partition, stage, lesson, userKillsUs } = input;
  const { situation: strings, application } = input.strings;
  if (situation.kind === 'empty' && view.metadata.known && view.topics.length === 0)
    return { headline: strings.noTopics, detail: '' };
  // Replication is beside the point in a lesson with one broker.
  if (lesson !== null && situation.kind === 'healthy' && view.brokers.length === 1) return { headline: '', detail: '' };
  const context = {
    preferred: waitingPreferredLeader(view, partition),
    userKillsUs,
    // In a lesson, the task says what to do.
    advice: describeRepair(partition === null || lesson !== null ? null : repairOf(partition, view), view, strings),
  };
  const rows = input.grid?.rows ?? [];
  if (partition !== null && rows.length > 1) return describeRow(input, partition, situation, context);
  if (partition === null || stage !== 'partitions') return describeSituation(situation, context, strings);
  if (situation.kind === 'healthy' && context.preferred === null) {
    // A lesson may be about to ask for what the sentences below say.
    if (lesson !== null) return { headline: application.available(partition.topic), detail: '' };
    const hasOne = view.topics.some(({ topic, partitionCount }) => topic === partition.topic && partitionCount === 1);
    return hasOne ? application.onePartition : application.manyPartitions;
  }
  const ofTopic = view.partitions.filter(({ topic }) => topic === partition.topic);
  const numbers = rowsUnavailableWith(partition, view, ofTopic)
    .map((row) => row.partition)
    .sort((a, b) => a - b);
  return describeSituation(situation, context, {
    ...strings,
    unavailable: application.unavailable(numbers),
    untilElection: application.untilElection(numbers),
  });
}

/** Cluster shows many partitions, so its sentences say which ones they are about. */
function describeRow(
  { view, grid, strings }: NarrationInput,
  partition: PartitionView,
  situation: Situation,
  context: Parameters<typeof describeSituation>[1],
): ReportText {
  const { key } = partition;
  const rows = situation.kind === 'leaderDown' ? rowsUnavailableWith(partition, view, grid?.rows ?? []) : [partition];
  const keys = rows.map((row) => row.key);
  const { unavailable, untilElection, about } = strings.application.rows;
  const { headline, detail } = describeSituation(situation, context, {
    ...strings.situation,
    unavailable: unavailable(keys),
    untilElection: untilElection(keys),
  });
  return {
    headline: OF_UNNAMED_PARTITION.has(situation.kind) ? about(key, headline) : headline,
    detail: keys.length > 1 ? about(key, detail) : detail,
  };
}

/** Reports that the partition has come through the failure of a zone. */
export function zoneReports(
  { view, partition, strings }: NarrationInput,
  situation: Situation,
  ofPartition: Report,
): readonly Report[] {
  const failed = view.zones.filter(({ isOff, isIsolated }) => isOff || isIsolated);
  if (failed.length === 0 || (situation.kind !== 'healthy' && situation.kind !== 'underReplicated')) return [];
  if (failed.some(({ hosts }) => hosts.includes(brokerHost(situation.leader)))) return [];
  const { zone } = strings.situation;
  const causes = failed.map(({ rack, isOff }) => (isOff ? zone.isOff : zone.isIsolated)(rack));
  const producers = view.producers.filter(({ topic }) => topic === partition?.topic);
  const failureUs = view.events.findLast(({ event }) => event.type === 'ZoneFailed')?.atUs ?? 0;
  return [
    {
      ...RANKS.underReplicated,
      atUs: Math.max(failureUs, ofPartition.atUs),
      question: ofPartition.question,
      about: [{ kind: 'zone' }, { kind: 'isr', key: situation.key }],
      headline: [...causes, zone.stillAvailable(situation.key)].join(' '),
      detail: producers.length > 0 && producers.every(isDown) ? zone.noProducer : ofPartition.headline,
    },
  ];
}
