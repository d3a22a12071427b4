import { expect, test } from 'vitest';
import { groupOfMany, rebalance } from './test-rebalance.ts';

const FEW = 150;
const TIMES = 8;
const ROUNDS = 5;

/** Returns the CPU time of the fastest of several rebalances. */
function leastMs(memberCount: number): number {
  const broker = groupOfMany(memberCount);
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
  expect(leastMs(FEW * TIMES) / leastMs(FEW)).toBeLessThan(28);
});
