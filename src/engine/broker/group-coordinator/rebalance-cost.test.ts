import { expect, test } from 'vitest';
import { newLargeGroup, rebalance } from './rebalance.test-support.ts';

const FEW = 150;
const TIMES = 8;
const ROUNDS = 5;

/** Returns the CPU time of the fastest of several rebalances. */
function fastestRebalanceMs(memberCount: number): number {
  const broker = newLargeGroup(memberCount);
  rebalance(broker);
  let min = Infinity;
  for (let i = 0; i < ROUNDS; i++) {
    const before = process.cpuUsage();
    rebalance(broker);
    const { user, system } = process.cpuUsage(before);
    min = Math.min(min, (user + system) / 1000);
  }
  return min;
}

test('rebalance cost grows less than quadratically with the number of members', () => {
  expect(fastestRebalanceMs(FEW * TIMES) / fastestRebalanceMs(FEW)).toBeLessThan(28);
});
