import { withFetched } from '../../engine/client/external/activity.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ResponseFrame } from '../../engine/protocol/wire.ts';

/** A consumer that has received records within this time is likely to have some still queued. */
const BUSY_US = 500_000;
/** After this long without records, no fault is holding them back. The consumer may be working through a large fetch. */
const CAUGHT_UP_US = 6_000_000;

/** Finds the times at which a group's members are likely to have unfinished work. Only then can a move expose a bug. */
export class MoveTiming {
  /** The time at which each consumer last received records, by client id. */
  private readonly lastRecordsUs = new Map<string, InstantUs>();

  responded(clientId: string, response: ResponseFrame, nowUs: InstantUs): void {
    if (withFetched(null, response) !== null) this.lastRecordsUs.set(clientId, nowUs);
  }

  mayHaveWork(clientIds: readonly string[], nowUs: InstantUs): boolean {
    const timesUs = clientIds.flatMap((clientId) => this.lastRecordsUs.get(clientId) ?? []);
    if (timesUs.length === 0) return false;
    const idleUs = nowUs - Math.max(...timesUs);
    return idleUs <= BUSY_US || idleUs >= CAUGHT_UP_US;
  }
}
