import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { US_PER_MS, type InstantUs } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import type { RequestTotals } from '../../engine/machine/load-state.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { World } from '../../engine/world/world-state.ts';
import { apiCounterName } from './joined-names.ts';
import { count, type Counts } from './tally.ts';

/** The requests whose times are charted, by their name in Kafka's RequestMetrics. */
export const TIMED_REQUESTS = ['Produce', 'FetchConsumer', 'FetchFollower'] as const;

export const NO_REQUESTS: RequestTotals = { count: 0, queueUs: 0, localUs: 0, remoteUs: 0, sendUs: 0 };

/** Counts the requests that a broker has completed, and the parts of their total time. */
export function countRequestTimes(broker: Counts, name: string, times: RequestTotals): void {
  const { queueUs, localUs, remoteUs, sendUs } = times;
  count(broker, apiCounterName('completed', name), times.count);
  count(broker, apiCounterName('totalMs', name), (queueUs + localUs + remoteUs + sendUs) / US_PER_MS);
  if (queueUs > 0) count(broker, apiCounterName('queueMs', name), queueUs / US_PER_MS);
  if (localUs > 0) count(broker, apiCounterName('localMs', name), localUs / US_PER_MS);
  if (remoteUs > 0) count(broker, apiCounterName('remoteMs', name), remoteUs / US_PER_MS);
  if (sendUs > 0) count(broker, apiCounterName('sendMs', name), sendUs / US_PER_MS);
}

/** Counts the time for which request threads were busy, as a share of the pool, in seconds. */
export function countBusyThreads(broker: Counts, busyUs: number, threadCount: number): void {
  if (busyUs > 0) count(broker, 'handlersBusy', busyUs / threadCount / 1_000_000);
}

/**
 * Counts a request on a machine without hardware, from its response. An append's wait for the disk is local time, a read
 * of cold pages is send time, and the rest was spent in the purgatory.
 */
export function countUnlimitedRequest(
  broker: Counts,
  world: World,
  { name, readUs, response }: { readonly name: string; readonly readUs: InstantUs; readonly response: Packet },
): void {
  const state = world.runners[response.from]?.state;
  if (state === undefined) return;
  const totalUs = Math.max(0, response.sentUs - readUs);
  const flushedUs = mapGet(state.sockets, String(response.fromSocket))?.buffers?.blockedUntilUs ?? 0;
  const stallUs = Math.min(totalUs, Math.max(0, response.sentUs - world.nowUs));
  const sendUs = name === 'Produce' ? 0 : stallUs;
  const localUs = Math.min(totalUs, Math.max(0, flushedUs - readUs) + stallUs) - sendUs;
  countRequestTimes(broker, name, { count: 1, queueUs: 0, localUs, remoteUs: totalUs - localUs - sendUs, sendUs });
  countBusyThreads(broker, localUs, brokerInProcess(state.process.state)?.config.numIoThreads ?? Infinity);
}
