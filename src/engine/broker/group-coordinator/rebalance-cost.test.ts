import { expect, test } from 'vitest';
import { groupOfMany, rebalance } from './test-rebalance.ts';

const FEW = 150;
const TIMES = 8;
const ROUNDS = 5;

/** Processor time of the quickest of several rebalances. */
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

test('eight times the members are about eleven times the work: n log n, and far from n squared, which would be sixty-four times', () => {
  expect(leastMs(FEW * TIMES) / leastMs(FEW)).toBeLessThan(28);
});
