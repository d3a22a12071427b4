import { type Measurement, cpuMs, median } from './measure.ts';
import { type Player, newPlayer } from '../src/runtime/in-process/player.ts';
import { playOn } from './engine-speed.ts';
import type { ClusterMode } from '../src/engine/world/scenario.ts';
import { defaultCluster } from '../src/scenario/built-in/default-cluster.ts';

const WARM_UP_SECONDS = 300;
const SECONDS = 300;
const REPETITIONS = 15;

/** Measures the default cluster in both modes. The repetitions alternate, so that the machine's load affects both alike. */
export function measureControlPlanes(): Measurement[] {
  const [zookeeper, kraft] = [warmDefaultCluster('zookeeper'), warmDefaultCluster('kraft')];
  const speedOf = (player: Player): number => (SECONDS * 1000) / cpuMs(() => playOn(player, SECONDS));
  const runs = Array.from({ length: REPETITIONS }, () => ({ zookeeper: speedOf(zookeeper), kraft: speedOf(kraft) }));
  return [
    { name: 'default cluster with ZooKeeper', value: median(runs.map((run) => run.zookeeper)), unit: 's/s' },
    { name: 'default cluster with KRaft', value: median(runs.map((run) => run.kraft)), unit: 's/s' },
    {
      name: 'the speed of KRaft relative to ZooKeeper',
      value: median(runs.map((run) => run.kraft / run.zookeeper)),
      unit: 'x',
    },
  ];
}

function warmDefaultCluster(mode: ClusterMode): Player {
  const player = newPlayer({ ...defaultCluster, cluster: { ...defaultCluster.cluster, mode } }, { unchecked: true });
  playOn(player, WARM_UP_SECONDS);
  return player;
}
