import { expectDone, type Asking } from './tool.ts';

/** Describes a topic and returns the replicas of each partition. */
export function* assignmentOf(topic: string): Asking<ReadonlyMap<number, readonly number[]>> {
  const text = expectDone(yield { type: 'describeTopics', topics: [topic] });
  const parts = [...text.matchAll(/\tPartition: (\d+)\t.*?Replicas: ([\d,]*)/g)];
  return new Map(parts.map(([, partition, replicas = '']) => [Number(partition), replicas.split(',').map(Number)]));
}
