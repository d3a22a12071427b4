import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';

/** The work that a new controller did for the partitions that its predecessor left leaderless. */
interface Failover {
  /** The time from the controller's election to the last leader election. */
  readonly tookMs: number;
  readonly leaderCount: number;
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
  failoverPartitions: failoverFunction('partitionCount'),
} satisfies Readonly<Record<string, ExpressionFunction>>;

/** No event marks the end of a failover, so it counts as finished after this long without a leader election. */
const SETTLED_US = 1_000_000;

function failoverFunction(field: keyof Failover): ExpressionFunction {
  return {
    min: 1,
    max: 2,
    read: (evidence, [min, below = Infinity]) =>
      evidence
        .happened('ControllerElected')
        .flatMap((elected) => failoverFrom(evidence, elected) ?? [])
        .find(({ partitionCount }) => partitionCount >= Number(min) && partitionCount < Number(below))?.[field] ?? null,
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
    leaderCount: chosen.length,
    partitionCount: partitionCountAt(evidence, elected.id.atUs),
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
