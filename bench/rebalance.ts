import { groupOfMany, rebalance } from '../src/engine/broker/group-coordinator/test-rebalance.ts';
import { median, processorMs, shown, type Line } from './measure.ts';

const FEW = 500;
const MANY = 2000;
const ROUNDS = 7;
/** Measures the coordinator's CPU time for a rebalance. */
export function measureRebalance(say: (text: string) => void): readonly Line[] {
  const few = groupOfMany(FEW);
  const many = groupOfMany(MANY);
  rebalance(few);
  const [fewMs, manyMs] = [few, many].map((broker) =>
    median(Array.from({ length: ROUNDS }, () => processorMs(() => rebalance(broker)))),
  ) as [number, number];
  say(
    `a rebalance of ${FEW} members takes the coordinator ${shown(fewMs)} ms, of ${MANY} ${shown(manyMs)} ms: ${shown(manyMs / fewMs)} times`,
  );
  return [
    {
      name: `rebalance of ${MANY} members, times that of ${FEW}`,
      value: manyMs / fewMs,
      unit: '×',
    },
  ];
}
