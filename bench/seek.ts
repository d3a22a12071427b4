import { checkpointWorld, restoreWorld, runUntil } from '../src/engine/world/world.ts';
import { newPlayer, playUntil } from '../src/runtime/in-process/player.ts';
import { firstLook } from '../src/scenario/built-in/first-look.ts';
import { median, processorMs, quantile, shown, type Line } from './measure.ts';

/** The maximum distance between checkpoints, which is the worst case for a seek. */
const APART_MS = 10_000;
const SEEKS = 40;
/** Measures a seek in the default scenario: restoring a checkpoint and replaying ten virtual seconds. */
export function measureSeek(say: (text: string) => void): Line[] {
  const player = newPlayer(firstLook);
  const takenMs: number[] = [];
  for (let i = 0; i < SEEKS; i++) {
    const checkpoint = checkpointWorld(player.world);
    playUntil(player, player.world.nowUs / 1000 + APART_MS);
    takenMs.push(
      processorMs(() => runUntil(restoreWorld(player.world, checkpoint), checkpoint.atUs + APART_MS * 1000)),
    );
  }
  say(`seek: ${takenMs.map(shown).join(' ')} ms`);
  return [
    {
      name: 'seek: ten virtual seconds from a checkpoint',
      value: median(takenMs),
      unit: 'ms',
    },
    { name: 'seek: the same, p95', value: quantile(takenMs, 0.95), unit: 'ms' },
  ];
}
