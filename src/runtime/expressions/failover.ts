import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';

/** The work that a new controller did to take over. */
interface Failover {
  /** The time from the controller's election to its last leader election or, in KRaft mode, to its first commit. */
  readonly tookMs: number;
  readonly leaderCount: number;
  /** The number of znode changes or metadata records that the controller wrote in that time. */
  readonly writeCount: number;
  /** The number of partitions in the cluster when the controller was elected. */
  readonly partitionCount: number;
}

/**
 * Expression functions for controller failovers. A failover is selected by partition count, not by order, so learners
 * can trigger them in any order.
 */
export const FAILOVER_FUNCTIONS = {
  failoverMs: failoverFunction('tookMs'),
  failoverLeaders: failoverFunction('leaderCount'),
  failoverWrites: failoverFunction('writeCount'),
  failoverPartitions: failoverFunction('partitionCount'),
} satisfies Readonly<Record<string, ExpressionFunction>>;

/** No event marks the end of a failover, so it counts as finished after this long without a leader election. */
const SETTLED_US = 1_000_000;

function failoverFunction(field: keyof Failover): ExpressionFunction {
  return {
    min: 1,
    max: 2,
    read: (evidence, [min, below = Infinity]) =>
      [
        ...evidence.happened('ControllerElected').flatMap((elected) => failoverFrom(evidence, elected) ?? []),
        ...evidence.happened('RaftRoleChanged').flatMap((changed) => quorumFailoverFrom(evidence, changed) ?? []),
      ].find(({ partitionCount }) => partitionCount >= Number(min) && partitionCount < Number(below))?.[field] ?? null,
  };
}

/**
 * Returns the failover that follows a controller election, or null if it is still in progress or elected no leaders.
 */
function failoverFrom(evidence: EvaluationContext, elected: TraceRecord): Failover | null {
  const eventsOfEpoch = (type: string): readonly TraceRecord[] =>
    evidence.happened(type).filter((record) => epochOf(record) === epochOf(elected));
  // Ignore elections caused by brokers that fail or start later.
  const untilUs = Math.min(
    ...['BrokerFailureHandled', 'BrokerStartupHandled'].flatMap(eventsOfEpoch).map(({ id }) => id.atUs),
  );
  const chosen = eventsOfEpoch('LeaderElected').filter(
    ({ id, event }) => id.atUs <= untilUs && event.type === 'LeaderElected' && event.strategy === 'offline',
  );
  const doneUs = chosen.at(-1)?.id.atUs;
  if (doneUs === undefined || evidence.view.nowUs < doneUs + SETTLED_US) return null;
  return {
    tookMs: Math.round((doneUs - elected.id.atUs) / 1000),
    // The controller first writes that a dead broker's partitions have no leader.
    leaderCount: chosen.filter(({ event }) => event.type === 'LeaderElected' && event.leader >= 0).length,
    writeCount: znodeChangeCount(evidence, elected.id.atUs, doneUs),
    partitionCount: partitionCountAt(evidence, elected.id.atUs),
  };
}

/** Counts the znode changes in a time range. Every server reports each transaction, so it is identified by its zxid. */
function znodeChangeCount(evidence: EvaluationContext, fromUs: InstantUs, toUs: InstantUs): number {
  const counts = new Map<number, number>();
  for (const { id, event } of evidence.happened('ZooKeeperTransactionApplied'))
    if (event.type === 'ZooKeeperTransactionApplied' && id.atUs >= fromUs && id.atUs <= toUs)
      counts.set(event.zxid, event.changes.length);
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

/** Returns the failover of a KRaft controller that has become the quorum's leader, or null if it has committed nothing. */
function quorumFailoverFrom(evidence: EvaluationContext, { id, event: won }: TraceRecord): Failover | null {
  if (won.type !== 'RaftRoleChanged' || won.role !== 'Leader') return null;
  const isOwn = ({ event }: TraceRecord): boolean =>
    'nodeId' in event && event.nodeId === won.nodeId && 'epoch' in event && event.epoch === won.epoch;
  const doneUs = evidence.happened('MetadataReplayed').find(isOwn)?.id.atUs;
  if (doneUs === undefined || evidence.view.nowUs < doneUs + SETTLED_US) return null;
  const during = (type: string): readonly TraceRecord[] =>
    evidence.happened(type).filter((record) => record.id.atUs >= id.atUs && record.id.atUs <= doneUs);
  return {
    tookMs: Math.round((doneUs - id.atUs) / 1000),
    leaderCount: during('LeaderElected').length,
    writeCount: during('MetadataBatchAppended')
      .filter(isOwn)
      .reduce(
        (sum, { event }) => sum + (event.type === 'MetadataBatchAppended' ? event.endOffset - event.baseOffset : 0),
        0,
      ),
    partitionCount: partitionCountAt(evidence, id.atUs),
  };
}

function epochOf({ event }: TraceRecord): number | null {
  return 'controllerEpoch' in event ? event.controllerEpoch : null;
}

function partitionCountAt(evidence: EvaluationContext, atUs: InstantUs): number {
  const counts = new Map<string, number>(
    evidence.opening().view.topics.map(({ topic, partitionCount }) => [topic, partitionCount]),
  );
  const changes = ['TopicCreated', 'PartitionsAdded', 'TopicDeleted']
    .flatMap(evidence.happened)
    .filter(({ id }) => id.atUs <= atUs);
  for (const { event } of changes.toSorted((a, b) => a.id.atUs - b.id.atUs)) {
    if (event.type === 'TopicDeleted') counts.delete(event.topic);
    if (event.type === 'TopicCreated' || event.type === 'PartitionsAdded')
      counts.set(event.topic, (counts.get(event.topic) ?? 0) + event.partitionCount);
  }
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}
