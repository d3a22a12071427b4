import { isFinalState } from '../../engine/broker/shares/share-partition.ts';
import type { ShareTrace } from '../../engine/broker/shares/trace.ts';
import { emptyMap, mapGet, mapSet, type PersistentMap } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { FoldedHistory } from '../folded-history.ts';
import { overwrite, sizeOf, within, without } from '../processing/ranges.ts';
import type { ShareLedger, ShareRecords } from '../share-groups-view.ts';

/** The ledgers by partition key and group. Their records are the acknowledged and archived ones. */
export type ShareLedgers = PersistentMap<ShareLedger>;

interface Input extends Pick<TraceRecord, 'id' | 'host'> {
  readonly atUs: InstantUs;
  readonly event: Extract<ShareTrace, { type: 'ShareRecordsChanged' | 'SharePartitionLoaded' | 'ShareStateReset' }>;
}

const MAX_RANGES = 64;
const MAX_FAILURES = 30;
const FAILURE_CAUSES: ReadonlySet<string> = new Set(['release', 'reject', 'lockExpired', 'sessionClosed']);
const EMPTY_LEDGER: ShareLedger = {
  isComplete: false,
  acknowledgedCount: 0,
  archivedCount: 0,
  records: [],
  failures: [],
};

/** Remembers how the deliveries of each share group ended, at any time of a branch. */
export class ShareHistory extends FoldedHistory<ShareLedgers, Input> {
  constructor(nowUs: InstantUs, parent?: ShareHistory) {
    super({ initial: emptyMap(), apply }, nowUs, parent);
  }

  traced({ id, host, event }: TraceRecord): void {
    if (
      event.type === 'ShareStateReset' ||
      event.type === 'SharePartitionLoaded' ||
      (event.type === 'ShareRecordsChanged' && event.state !== 'acquired')
    )
      this.add({ id, host, event, atUs: id.atUs });
  }
}

export function ledgerOf(ledgers: ShareLedgers, groupId: string, key: string): ShareLedger {
  return mapGet(ledgers, `${key} ${groupId}`) ?? EMPTY_LEDGER;
}

function apply(ledgers: ShareLedgers, input: Input): ShareLedgers {
  const { groupId, topic, partition } = input.event;
  const key = `${topic}-${partition}`;
  return mapSet(ledgers, `${key} ${groupId}`, updated(ledgerOf(ledgers, groupId, key), input));
}

function updated(ledger: ShareLedger, { id, host, event }: Input): ShareLedger {
  if (event.type === 'ShareStateReset') return { ...EMPTY_LEDGER, isComplete: true };
  if (event.type === 'SharePartitionLoaded') {
    // The previous leader may have failed between storing a state and reporting it.
    const stored = event.records.filter(({ state }) => isFinalState(state)).map((range) => shareRecordsOf(range));
    const forgotten = { from: 0, end: ledger.records.at(-MAX_RANGES)?.from ?? 0 };
    // It may also have reported a state that it never stored, so that the record is delivered again.
    const unstored = without(within(ledger.records, { from: event.startOffset, end: Infinity }), stored);
    return without(stored, [forgotten, ...ledger.records]).reduce(withFinished, withoutFinished(ledger, unstored));
  }
  const next = isFinalState(event.state)
    ? withFinished(ledger, shareRecordsOf(event, event.clientId, event.cause))
    : ledger;
  return FAILURE_CAUSES.has(event.cause)
    ? { ...next, failures: [...next.failures, { id, host, event }].slice(-MAX_FAILURES) }
    : next;
}

export function shareRecordsOf(
  {
    firstOffset,
    lastOffset,
    state,
    deliveryCount,
  }: Extract<ShareTrace, { type: 'SharePartitionLoaded' }>['records'][number],
  client: string = '',
  cause: ShareRecords['cause'] = null,
): ShareRecords {
  return { from: firstOffset, end: lastOffset + 1, state, deliveryCount, client, cause };
}

/** A record that finishes again still counts once. */
function withFinished(ledger: ShareLedger, range: ShareRecords): ShareLedger {
  const rest = withoutFinished(ledger, within(ledger.records, range));
  return {
    ...rest,
    acknowledgedCount: rest.acknowledgedCount + countOf([range], 'acknowledged'),
    archivedCount: rest.archivedCount + countOf([range], 'archived'),
    records: overwrite(rest.records, [range]).slice(-MAX_RANGES),
  };
}

function withoutFinished(ledger: ShareLedger, ranges: readonly ShareRecords[]): ShareLedger {
  return {
    ...ledger,
    acknowledgedCount: ledger.acknowledgedCount - countOf(ranges, 'acknowledged'),
    archivedCount: ledger.archivedCount - countOf(ranges, 'archived'),
    records: without(ledger.records, ranges),
  };
}

function countOf(ranges: readonly ShareRecords[], state: ShareRecords['state']): number {
  return sizeOf(ranges.filter((range) => range.state === state));
}
