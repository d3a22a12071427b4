import type { View } from '../view.ts';

/** What has held send() up during the last seconds, if anything, and for which part of the time. */
export interface SendDelay {
  readonly on: 'memory' | 'compression' | null;
  readonly percent: number;
}

const MIN_WAIT_SHARE = 0.05;
const MIN_CPU_USE = 0.9;

/**
 * Returns the measured delay of a producer under load, whose send() blocks and continues many times in a second. Returns
 * null without hardware, or while nothing is acknowledged, because then a single wait lasts long enough to be shown.
 */
export function sendDelayOf({ load }: Pick<View, 'load'>, host: string): SendDelay | null {
  const producer = load?.producers.find((one) => one.host === host);
  if (producer === undefined || producer.acknowledgedPerSecond === 0) return null;
  const { bufferWaitShare, cpuUse } = producer;
  if (cpuUse >= MIN_CPU_USE) return { on: 'compression', percent: Math.round(cpuUse * 100) };
  return { on: bufferWaitShare >= MIN_WAIT_SHARE ? 'memory' : null, percent: Math.round(bufferWaitShare * 100) };
}
