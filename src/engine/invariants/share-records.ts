import { SHARE_STATE_TOPIC } from '../broker/metadata/internal-topics.ts';
import type { RecordState } from '../broker/shares/share-partition.ts';
import type { OnSharePartition } from '../broker/shares/trace.ts';
import { spliceRanges, rangesWithin, type InclusiveRange, joinRanges } from '../protocol/offset-ranges.ts';
import { exempt } from './exemptions.ts';
import { type EventOf, partitionKey, type InvariantId, type Invariant, type CheckerState } from './invariant.ts';

type Change = EventOf<'ShareRecordsChanged'>;

/** The newest finished ranges that a trimmed checker remembers for each share partition. */
const KEPT_RANGES = 1000;

function shareKey(event: OnSharePartition): string {
  return `${partitionKey(event)} in group ${event.groupId}`;
}

/** Returns an invariant about the records that one leader has in flight, which it rebuilds from the trace. */
function onLeader(
  id: InvariantId,
  faultOf: (event: Change | EventOf<'ShareStartOffsetMoved'>, known: readonly KnownRange[]) => string | null,
): Invariant {
  const leaders = new Map<string, readonly KnownRange[]>();
  return {
    id,
    events: ['SharePartitionLoaded', 'SharePartitionUnloaded', 'ShareRecordsChanged', 'ShareStartOffsetMoved'],
    partitionTables: [leaders],
    onTrace({ event, id: at }, { violations }) {
      if (!('groupId' in event && 'leaderEpoch' in event)) return;
      const key = `${event.brokerId} ${shareKey(event)}`;
      const known = leaders.get(key) ?? [];
      if (event.type === 'SharePartitionUnloaded') leaders.delete(key);
      if (event.type === 'SharePartitionLoaded')
        leaders.set(
          key,
          event.records.reduce<readonly KnownRange[]>(
            (all, range) => spliceRanges(all, range, [range]),
            [{ firstOffset: event.startOffset, lastOffset: Infinity, state: 'available' }],
          ),
        );
      if (event.type !== 'ShareRecordsChanged' && event.type !== 'ShareStartOffsetMoved') return;
      const fault = faultOf(event, known);
      if (fault !== null)
        violations.push({ invariant: id, at, detail: `${shareKey(event)}: broker ${event.brokerId} ${fault}` });
      leaders.set(
        key,
        event.type === 'ShareRecordsChanged'
          ? spliceRanges(known, event, [event])
          : rangesWithin(known, { firstOffset: event.startOffset }),
      );
    },
  };
}

interface KnownRange extends InclusiveRange {
  readonly state: RecordState;
  readonly clientId?: string;
}

/** Checks that a leader does not deliver a record that a member of the same share group holds. */
export function oneHolderARecord(): Invariant {
  return onLeader('one-holder-a-record', (event, known) => {
    if (event.type !== 'ShareRecordsChanged' || event.cause !== 'fetch') return null;
    const held = rangesWithin(known, event).find(({ state }) => state === 'acquired');
    return held === undefined
      ? null
      : `gives offset ${held.firstOffset} to ${event.clientId} while ${held.clientId} holds it`;
  });
}

/** Checks that the start offset passes only acknowledged and archived records. The swarm checks that it passes them all. */
export function shareStartSkipsNothing(): Invariant {
  return onLeader('share-start-skips-nothing', (event, known) => {
    if (event.type !== 'ShareStartOffsetMoved') return null;
    const open = rangesWithin(known, { lastOffset: event.startOffset - 1 }).find(
      ({ state }) => state === 'available' || state === 'acquired',
    );
    return open === undefined ? null : `moves the start offset past offset ${open.firstOffset}, which is ${open.state}`;
  });
}

/**
 * Checks that a record is not delivered again once its acceptance or rejection was confirmed, until the group's offsets are
 * reset. As in Kafka, a deposed leader may still deliver it.
 */
export function acknowledgedNotRedelivered(): Invariant {
  /** `loaders` are the brokers that have read the state since it was last reset. */
  const shares = new Map<string, { readonly loaders: Set<number>; finished: readonly Change[] }>();
  return {
    id: 'acknowledged-not-redelivered',
    events: ['ShareStateReset', 'SharePartitionLoaded', 'ShareRecordsChanged'],
    partitionTables: [shares],
    trim() {
      for (const share of shares.values()) share.finished = share.finished.slice(-KEPT_RANGES);
    },
    onTrace({ event, id: at }, checkerState) {
      if (event.type === 'ShareStateReset') shares.set(shareKey(event), { loaders: new Set(), finished: [] });
      if (event.type === 'SharePartitionLoaded') shares.get(shareKey(event))?.loaders.add(event.brokerId);
      if (event.type !== 'ShareRecordsChanged') return;
      const share = shares.get(shareKey(event));
      if (share?.loaders.has(event.brokerId) !== true) return;
      if (['accept', 'reject', 'gap'].includes(event.cause))
        share.finished = joinRanges(
          spliceRanges(share.finished, event, [event]),
          (a, b) => a.leaderEpoch === b.leaderEpoch,
        );
      const repeated =
        event.cause === 'fetch'
          ? rangesWithin(share.finished, event).find(({ leaderEpoch }) => leaderEpoch <= event.leaderEpoch)
          : undefined;
      if (repeated === undefined || exemptLostShareState(checkerState)) return;
      checkerState.violations.push({
        invariant: 'acknowledged-not-redelivered',
        at,
        detail: `${shareKey(event)}: broker ${event.brokerId} delivers offset ${repeated.firstOffset} again after its acknowledgment was confirmed`,
      });
    },
  };
}

function exemptLostShareState(checkerState: CheckerState): boolean {
  const hasState = (keys: Iterable<string>): boolean => [...keys].some((key) => key.startsWith(SHARE_STATE_TOPIC));
  return exempt(checkerState, {
    'unclean-election': hasState(checkerState.unclean.keys()),
    'lost-commits': hasState(checkerState.lostCommitted),
  });
}
