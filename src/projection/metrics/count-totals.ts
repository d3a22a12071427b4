import { sendTimesAt } from '../../engine/client/producer/send-times.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import { threadsBusyUs, type Load } from '../../engine/machine/load-state.ts';
import {
  brokerInProcess,
  connectionsInProcess,
  producerInProcess,
  type ProcessState,
} from '../../engine/machine/process-kinds.ts';
import type { World } from '../../engine/world/world-state.ts';
import { countBusyThreads, countRequestTimes, NO_REQUESTS, TIMED_REQUESTS } from './request-times.ts';
import { count, countsOf, type Counts, type Tally } from './tally.ts';

/** The totals that a machine had at the previous sample. */
interface Reading {
  readonly requests: Load['requests'];
  readonly busyUs: number;
  readonly bufferWaitUs: number;
  readonly heldCount: number;
}

export type Readings = Map<string, Reading>;

/** Counts how far the totals in the machines' state have risen. A machine's first reading is only its baseline. */
export function countTotals(tally: Tally, readings: Readings, world: World): void {
  for (const { environment, state } of world.runners) {
    const { host } = environment.spec;
    const before = readings.get(host);
    const producer = producerInProcess(state.process.state);
    const now: Reading = {
      requests: state.load.requests,
      busyUs: threadsBusyUs(state.load.threads, world.nowUs),
      bufferWaitUs: producer === null ? 0 : sendTimesAt(producer, world.nowUs).bufferWaitUs,
      heldCount: world.profile.machine.hardware === null ? heldRequestCount(state.process.state) : 0,
    };
    readings.set(host, now);
    if (before === undefined) continue;
    const counts = countsOf(tally, host);
    if (now.requests !== before.requests) countRequests(counts, before, now);
    if (now.heldCount !== before.heldCount) count(counts, 'completed.Produce', before.heldCount - now.heldCount);
    const threadCount = brokerInProcess(state.process.state)?.config.numIoThreads ?? Infinity;
    countBusyThreads(counts, now.busyUs - before.busyUs, threadCount);
    // A producer's total starts again with its process.
    const waitUs = now.bufferWaitUs - (now.bufferWaitUs < before.bufferWaitUs ? 0 : before.bufferWaitUs);
    if (waitUs > 0) count(counts, 'bufferWaitSeconds', waitUs / 1_000_000);
  }
}

/**
 * Returns the number of requests with acks=0 that a quota holds back. Without hardware they count as completed when they
 * are sent, so these are taken off again until the broker handles them.
 */
function heldRequestCount(process: ProcessState | null): number {
  const connections = connectionsInProcess(process);
  let heldCount = 0;
  for (const { waiting } of connections === null ? [] : mapValues(connections))
    if (waiting[0]?.api === 'Produce' && waiting[0].body.acks === 0) heldCount += waiting.length;
  return heldCount;
}

function countRequests(counts: Counts, before: Reading, now: Reading): void {
  for (const name of TIMED_REQUESTS) {
    const [from = NO_REQUESTS, to = NO_REQUESTS] = [mapGet(before.requests, name), mapGet(now.requests, name)];
    countRequestTimes(counts, name, {
      count: to.count - from.count,
      queueUs: to.queueUs - from.queueUs,
      localUs: to.localUs - from.localUs,
      remoteUs: to.remoteUs - from.remoteUs,
      sendUs: to.sendUs - from.sendUs,
    });
  }
}
