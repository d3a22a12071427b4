import type { Hardware } from '../src/engine/kernel/hardware.ts';
import type { ClusterSpec } from '../src/engine/world/scenario.ts';
import { newPlayer, playUntil } from '../src/runtime/in-process/player.ts';
import { SMALL_MACHINES, smallMachines, smallProducer } from '../src/scenario/format/small-machines.ts';
import { benchScenario } from './bench-scenario.ts';
import { playOn } from './engine-speed.ts';
import { cpuMs, median, type Measurement } from './measure.ts';

const WARM_UP_MS = 120_000;
const TURN_SECONDS = 10;
const TURNS = 30;

/** Compares the CPU time of runs with and without hardware. No run is overloaded, so both acknowledge the same records. */
export function measureHardware(): Measurement[] {
  const unlimited = { ...scaledCluster(1), hardware: {} };
  const unbatched = { ...benchScenario('kafka').cluster, mode: 'kraft' } as const;
  const ratios: readonly (readonly [string, ClusterSpec, ClusterSpec])[] = [
    ['a batched record on small machines, relative to no hardware', scaledCluster(1), unlimited],
    ['the same with one record in each request', { ...unbatched, hardware: scaledHardware(100) }, unbatched],
    ['ten times the load on ten times the machines', scaledCluster(10), scaledCluster(1)],
  ];
  return ratios.map(([name, cluster, baseline]) => {
    const [turn, baselineTurn] = [warmTurn(cluster), warmTurn(baseline)];
    // The order alternates, because a turn also collects the garbage of the one before it.
    const turns = Array.from({ length: TURNS }, (_, i) =>
      i % 2 === 0 ? turn() / baselineTurn() : 1 / (baselineTurn() / turn()),
    );
    return { name: `hardware: ${name}`, value: median(turns), unit: 'x' };
  });
}

function scaledCluster(factor: number): ClusterSpec {
  const assignment = [
    [1, 2, 3],
    [2, 3, 1],
    [3, 1, 2],
  ];
  const cluster = smallMachines({ assignment, producer: smallProducer(60 * factor) });
  return { ...cluster, mode: 'kraft', hardware: scaledHardware(factor) };
}

function scaledHardware(factor: number): Hardware {
  const { networkBytesPerSecond, diskBytesPerSecond, diskSeekMs, pageCacheBytes, requestMs } = SMALL_MACHINES;
  return {
    networkBytesPerSecond: networkBytesPerSecond * factor,
    diskBytesPerSecond: diskBytesPerSecond * factor,
    diskSeekMs: diskSeekMs / factor,
    pageCacheBytes: pageCacheBytes * factor,
    requestMs: requestMs / factor,
  };
}

/** Returns a function that plays one turn with the invariants, and returns its CPU time. */
function warmTurn(cluster: ClusterSpec): () => number {
  const player = newPlayer({ ...benchScenario('kafka'), cluster });
  playUntil(player, WARM_UP_MS);
  return () => cpuMs(() => playOn(player, TURN_SECONDS));
}
