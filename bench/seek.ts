import { checkpointWorld, restoreWorld, runUntil } from '../src/engine/world/world.ts';
import { newPlayer, playUntil } from '../src/runtime/in-process/player.ts';
import { firstLook } from '../src/scenario/built-in/first-look.ts';
import { median, cpuMs, quantile, formatNumber, type Measurement } from './measure.ts';

/** The maximum distance between checkpoints, which is the worst case for a seek. */
const CHECKPOINT_INTERVAL_MS = 10_000;
const SEEKS = 40;
/** Measures a seek in the default scenario: restoring a checkpoint and replaying ten virtual seconds. */
export function measureSeek(print: (text: string) => void): Measurement[] {
  const player = newPlayer(firstLook);
  const takenMs: number[] = [];
  for (let i = 0; i < SEEKS; i++) {
    const checkpoint = checkpointWorld(player.world);
    playUntil(player, player.world.nowUs / 1000 + CHECKPOINT_INTERVAL_MS);
    takenMs.push(
      cpuMs(() => runUntil(restoreWorld(player.world, checkpoint), checkpoint.atUs + CHECKPOINT_INTERVAL_MS * 1000)),
    );
  }
  print(`seek: ${takenMs.map(formatNumber).join(' ')} ms`);
  return [
    {
      name: 'seek: ten virtual seconds from a checkpoint',
      value: median(takenMs),
      unit: 'ms',
    },
    { name: 'seek: the same, p95', value: quantile(takenMs, 0.95), unit: 'ms' },
  ];
}
