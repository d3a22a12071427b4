import { expect, test } from 'vitest';
import { newLargeGroup, rebalance } from './test-rebalance.ts';

const FEW = 150;
const TIMES = 8;
const ROUNDS = 5;

/** Returns the CPU time of the fastest of several rebalances. */
function fastestRebalanceMs(memberCount: number): number {
  const broker = newLargeGroup(memberCount);
  rebalance(broker);
  let least = Infinity;
  for (let i = 0; i < ROUNDS; i++) {
    const before = process.cpuUsage();
    rebalance(broker);
    const { user, system } = process.cpuUsage(before);
    least = Math.min(least, (user + system) / 1000);
  }
  return least;
}

test('rebalance cost grows less than quadratically with the number of members', () => {
  expect(fastestRebalanceMs(FEW * TIMES) / fastestRebalanceMs(FEW)).toBeLessThan(28);
});
