import type { BrokerId } from '../../engine/kernel/units.ts';

/**
 * Returns the replicas of a partition in the round robin that the topic's first partition starts. If that partition's
 * preferred leader is not among `brokerIds`, the round robin starts at the first of them.
 */
export function roundRobinReplicas(
  firstReplicas: readonly BrokerId[],
  brokerIds: readonly BrokerId[],
  partition: number,
): readonly BrokerId[] {
  const start = Math.max(0, brokerIds.indexOf(firstReplicas[0] ?? 0));
  return firstReplicas.map((_, i) => brokerIds[(start + partition + i) % brokerIds.length] ?? 0);
}
