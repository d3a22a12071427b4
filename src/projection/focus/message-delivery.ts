import { presenceOf } from '../records/batch.ts';
import type { RecordTrail } from '../records/fate.ts';
import type { DeliveryView } from './focus-view.ts';

/** Picks from a record's history the times that the card of the user's message shows. */
export function deliveryOf({ attempts, appends, result, fate }: RecordTrail): DeliveryView {
  const shown =
    appends.find((append) => presenceOf(append) === 'stored') ?? (result === null ? undefined : appends.at(-1));
  return {
    fate,
    appends: appends.map(({ offset, leaderEpoch, attemptIndex, changes }) => ({
      offset,
      leaderEpoch,
      isResent: attemptIndex > 0,
      isLost: presenceOf({ changes }) !== 'stored',
    })),
    resentUs: attempts.slice(1).at(-1)?.sentUs ?? null,
    acknowledged: result?.type === 'acknowledged' ? { atUs: result.atUs, acks: result.acks } : null,
    appendedUs: shown?.atUs ?? null,
    replicatedUs: shown?.copies.map(({ atUs }) => atUs) ?? [],
    committedUs: shown?.commit?.atUs ?? null,
    readUs: shown?.reads.find(({ isSkipped }) => !isSkipped)?.atUs ?? null,
  };
}
