import { firstDifference } from '../checker.ts';
import type { Replay } from './replay.ts';
import { type TimelineLine, stringField } from './timeline.ts';
import { WAIT_LIMIT_MS } from './timing.ts';

interface DescribedPartition {
  readonly partition: number;
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** Compares Java `TopicDescription`s, which a line has under the names of their topics, with our admin client's output. */
export function compareDescriptions(replay: Replay, line: TimelineLine): void {
  const { cluster } = replay;
  for (const topic of Object.keys(line.fields)) {
    const recorded = recordedPartitions(stringField(line, topic));
    const outcome = cluster.outcomeOf(cluster.call({ type: 'describeTopics', topics: [topic] }), WAIT_LIMIT_MS);
    replay.check(
      line,
      outcome.ok ? firstDifference([['partitions', recorded, foundPartitions(outcome.text)]]) : outcome.message,
    );
  }
}

/**
 * Parses `(partition=0, leader=127.0.0.1:9092 (id: 2 rack: r2), replicas=..., isr=..., elr=N/A, ...)` and keeps only
 * the node ids.
 */
function recordedPartitions(text: string): readonly DescribedPartition[] {
  const parts = text.matchAll(/\(partition=(\d+), leader=(.*?), replicas=(.*?), isr=(.*?), elr=/g);
  return [...parts].map(([, partition, leader = '', replicas = '', isr = '']) => ({
    partition: Number(partition),
    leader: idsIn(leader)[0] ?? -1,
    replicas: idsIn(replicas),
    isr: idsIn(isr),
  }));
}

function idsIn(nodes: string): readonly number[] {
  return [...nodes.matchAll(/\(id: (\d+)/g)].map(([, id]) => Number(id));
}

/** Parses lines such as `Partition: 0 Leader: 2 Replicas: 2,3 Isr: 2,3`. */
function foundPartitions(text: string): readonly DescribedPartition[] {
  const lines = text.matchAll(/\tPartition: (\d+)\tLeader: (\S+)\tReplicas: ([\d,]*)\tIsr: ([\d,]*)/g);
  return [...lines].map(([, partition, leader, replicas = '', isr = '']) => ({
    partition: Number(partition),
    leader: leader === 'none' ? -1 : Number(leader),
    replicas: numbersIn(replicas),
    isr: numbersIn(isr),
  }));
}

function numbersIn(list: string): readonly number[] {
  return list === '' ? [] : list.split(',').map(Number);
}
