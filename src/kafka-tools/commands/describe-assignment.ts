import { type ToolStep, expectResult } from './tool.ts';

/** Describes a topic and returns the replicas of each partition. */
export function* describeAssignment(topic: string): ToolStep<ReadonlyMap<number, readonly number[]>> {
  const { partitions } = expectResult('partitions', yield { type: 'describeTopics', topics: [topic] });
  return new Map(partitions.map(({ partition, replicas }) => [partition, replicas]));
}
