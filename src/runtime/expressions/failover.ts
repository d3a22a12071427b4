import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Evidence } from './evidence.ts';
import type { ReadingFunction } from './functions.ts';

/** What a new controller had to do for the partitions that its predecessor left without a leader. */
interface Failover {
  /** From its own election to that of the last leader. */
  readonly tookMs: number;
  readonly leaderCount: number;
  /** Of the whole cluster, when it was elected. */
  readonly partitionCount: number;
}

/** A failover is named by the size of the cluster, not by its turn, so that a learner may bring them about in any order. */
export const FAILOVER_FUNCTIONS = {
  failoverMs: ofFailover('tookMs'),
  failoverLeaders: ofFailover('leaderCount'),
  failoverPartitions: ofFailover('partitionCount'),
} satisfies Readonly<Record<string, ReadingFunction>>;

/** No event says that a controller is done: it is once it has chosen no leader for so long. */
const SETTLED_US = 1_000_000;

function ofFailover(field: keyof Failover): ReadingFunction {
  return {
    least: 1,
    most: 2,
    read: (evidence, [least, below = Infinity]) =>
      evidence
        .happened('ControllerElected')
        .flatMap((elected) => failoverFrom(evidence, elected) ?? [])
        .find(({ partitionCount }) => partitionCount >= Number(least) && partitionCount < Number(below))?.[field] ??
      null,
  };
}

/** Null while it lasts, and where no leader had to be chosen. */
function failoverFrom(evidence: Evidence, elected: TraceRecord): Failover | null {
  const byIt = (type: string): readonly TraceRecord[] =>
    evidence.happened(type).filter((record) => epochOf(record) === epochOf(elected));
  // Brokers that go or come later cause elections of their own.
  const untilUs = Math.min(...['BrokerFailureHandled', 'BrokerStartupHandled'].flatMap(byIt).map(({ id }) => id.atUs));
  const chosen = byIt('LeaderElected').filter(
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

function partitionCountAt(evidence: Evidence, atUs: InstantUs): number {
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
