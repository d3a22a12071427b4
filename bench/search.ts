import { defaultCluster } from '../src/scenario/built-in/default-cluster.ts';
import { DEFAULT_FAULT_KINDS } from '../src/simulation/fault-kinds.ts';
import { playSearchSchedule, prepareSearch, trySchedule } from '../src/simulation/search.ts';
import { cpuMs, median, type Measurement } from './measure.ts';

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);
const WARM_UP_REPETITIONS = 2;
const REPETITIONS = 7;

/** Measures the search for data loss on the default cluster in KRaft mode, where no schedule finds any. */
export function measureSearch(): Measurement[] {
  const search = prepareSearch({
    scenario: { ...defaultCluster, cluster: { ...defaultCluster.cluster, mode: 'kraft' } },
    guarantees: ['no-loss'],
    faults: DEFAULT_FAULT_KINDS,
  });
  const playedUs = SEEDS.map((seed) => playSearchSchedule(search, seed).world.nowUs - search.booted.world.atUs);
  const meanSeconds = playedUs.reduce((sum, us) => sum + us) / SEEDS.length / 1e6;
  const speeds = Array.from(
    { length: WARM_UP_REPETITIONS + REPETITIONS },
    () => (SEEDS.length * 1000) / cpuMs(() => SEEDS.forEach((seed) => trySchedule(search, seed))),
  );
  const speed = median(speeds.slice(WARM_UP_REPETITIONS));
  return [
    { name: 'search: schedules per second', value: speed, unit: '/s' },
    { name: 'search: mean length of a schedule', value: meanSeconds, unit: 'virtual s' },
    {
      name: 'search: schedules per second, scaled to 60 virtual seconds',
      value: (speed * meanSeconds) / 60,
      unit: '/s',
    },
  ];
}
