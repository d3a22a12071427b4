import { firstDifference } from '../checker.ts';

interface DescribedPartition {
  readonly partition: number;
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** Compares a recorded Java `TopicDescription` with our admin client's output. Returns null if all partitions match. */
export function compareDescriptions(recorded: string, found: string): string | null {
  return firstDifference([['partitions', recordedPartitions(recorded), foundPartitions(found)]]);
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
