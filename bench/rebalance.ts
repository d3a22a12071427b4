import { newLargeGroup, rebalance } from '../src/engine/broker/group-coordinator/rebalance.test-support.ts';
import { median, cpuMs, formatNumber, type Measurement } from './measure.ts';

const FEW = 500;
const MANY = 2000;
const ROUNDS = 7;
/** Measures the coordinator's CPU time for a rebalance. */
export function measureRebalance(print: (text: string) => void): readonly Measurement[] {
  const few = newLargeGroup(FEW);
  const many = newLargeGroup(MANY);
  rebalance(few);
  const [fewMs, manyMs] = [few, many].map((broker) =>
    median(Array.from({ length: ROUNDS }, () => cpuMs(() => rebalance(broker)))),
  ) as [number, number];
  print(
    `a rebalance of ${FEW} members takes the coordinator ${formatNumber(fewMs)} ms, of ${MANY} ${formatNumber(manyMs)} ms: ${formatNumber(manyMs / fewMs)} times`,
  );
  return [
    {
      name: `rebalance of ${MANY} members, times that of ${FEW}`,
      value: manyMs / fewMs,
      unit: '×',
    },
  ];
}
