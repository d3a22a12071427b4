import { expectSuccess, type ToolStep } from './tool.ts';

/** Describes a topic and returns the replicas of each partition. */
export function* describeAssignment(topic: string): ToolStep<ReadonlyMap<number, readonly number[]>> {
  const text = expectSuccess(yield { type: 'describeTopics', topics: [topic] });
  const parts = [...text.matchAll(/\tPartition: (\d+)\t.*?Replicas: ([\d,]*)/g)];
  return new Map(parts.map(([, partition, replicas = '']) => [Number(partition), replicas.split(',').map(Number)]));
}
