import { checkpointWorld, type WorldCheckpoint } from '../src/engine/world/world.ts';
import { playOn, warmPlayer } from './engine-speed.ts';
import { formatNumber, type Measurement } from './measure.ts';

const MINUTES = 30;
const CHECKPOINT_EVERY_SECONDS = 10;

/** Measures the heap after 30 virtual minutes in classroom timing, keeping a checkpoint every ten virtual seconds. */
export function measureMemory(print: (text: string) => void): Measurement[] {
  const player = warmPlayer({ timing: 'classroom', warmUpSeconds: 30 }, { unchecked: true });
  const checkpoints: WorldCheckpoint[] = [];
  const before = heapMegabytes();
  const alone: number[] = [];
  for (let seconds = 0; seconds < MINUTES * 60; seconds += CHECKPOINT_EVERY_SECONDS) {
    playOn(player, CHECKPOINT_EVERY_SECONDS);
    checkpoints.push(checkpointWorld(player.world));
    if (seconds % 300 === 0) alone.push(heapMegabytes() - before);
  }
  const all = heapMegabytes() - before;
  const { length } = checkpoints;
  checkpoints.length = 0;
  const withoutCheckpoints = heapMegabytes() - before;
  print(`memory: ${length} checkpoints; grown by ${alone.map(formatNumber).join(', ')} MB each 5 virtual minutes`);
  return [
    {
      name: `classroom: heap grown in ${MINUTES} virtual minutes, no checkpoint kept`,
      value: withoutCheckpoints,
      unit: 'MB',
    },
    {
      name: `classroom: the same, a checkpoint each ${CHECKPOINT_EVERY_SECONDS} virtual seconds kept`,
      value: all,
      unit: 'MB',
    },
  ];
}

/** Includes array buffers, because arena bytes are outside the JavaScript heap. */
export function heapMegabytes(): number {
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}
