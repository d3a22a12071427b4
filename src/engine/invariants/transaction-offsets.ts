import type { TraceRecord } from '../machine/contract.ts';
import { losesGroups } from './groups-outlive-coordinators.ts';
import { partitionKey, type CheckerState } from './invariant.ts';

type Event = TraceRecord['event'];

/** A transactional offset that the group coordinator accepted but has not applied yet. */
interface SentOffset {
  /** The producer that sent it. A zombie shares its transactional id with its successor. */
  readonly client: string;
  readonly transactionalId: string;
  readonly group: string;
  /** A partition name such as `orders-0`. */
  readonly partition: string;
  readonly offset: number;
  /** Whether the application has seen the commit succeed. */
  isCommitted: boolean;
  /** The broker that decided the commit. A deposed coordinator may report the end of an earlier transaction late. */
  decidedBy: number | null;
}

/** The checker's state for transactional offsets. */
export interface TransactionOffsets {
  sent: readonly SentOffset[];
  /**
   * The transactional ids whose pending offsets have seen no `__consumer_offsets` leader change. A new leader may still
   * be loading.
   */
  readonly undisturbed: Set<string>;
}

export function newTransactionOffsets(): TransactionOffsets {
  return { sent: [], undisturbed: new Set() };
}

/**
 * Checks that a committed transaction's offsets take effect when its markers are written or, after a coordinator
 * change, before the next transaction's offsets are accepted. Returns the violation, or null.
 */
export function checkTransactionOffsets(
  offsets: TransactionOffsets,
  event: Event,
  checkerState: CheckerState,
): string | null {
  if (event.type === 'TransactionOffsetsSent') return onSent(offsets, event);
  if (
    event.type === 'TransactionBegun' &&
    !offsets.sent.some((sent) => sent.isCommitted && sent.transactionalId === event.transactionalId)
  )
    offsets.undisturbed.add(event.transactionalId);
  if (event.type === 'BecameLeader' && event.topic === '__consumer_offsets') offsets.undisturbed.clear();
  if (offsets.sent.length === 0) return null;
  if (event.type === 'TransactionCommitted')
    for (const sent of offsets.sent) if (sent.client === event.client) sent.isCommitted = true;
  if (event.type === 'TransactionStateChanged') return onStateChanged(offsets, event);
  offsets.sent = losesGroups(checkerState, event) ? [] : offsets.sent.filter((sent) => !settles(event, sent));
  return null;
}

function onStateChanged(
  offsets: TransactionOffsets,
  { transactionalId, brokerId, state }: Extract<Event, { type: 'TransactionStateChanged' }>,
): string | null {
  const isOwn = (sent: SentOffset): boolean => sent.transactionalId === transactionalId;
  if (state === 'PrepareCommit') for (const sent of offsets.sent.filter(isOwn)) sent.decidedBy = brokerId;
  if (state !== 'CompleteCommit' || !offsets.undisturbed.has(transactionalId)) return null;
  return checkDueOffsets(offsets, (sent) => isOwn(sent) && sent.decidedBy === brokerId);
}

function onSent(offsets: TransactionOffsets, event: Extract<Event, { type: 'TransactionOffsetsSent' }>): string | null {
  const { transactionalId, group } = event;
  const isOwn = (sent: SentOffset): boolean => sent.transactionalId === transactionalId && sent.group === group;
  const wrong = checkDueOffsets(offsets, isOwn);
  const added = event.offsets.map((one) => ({
    client: event.client,
    transactionalId,
    group,
    partition: partitionKey(one),
    offset: one.offset,
    isCommitted: false,
    decidedBy: null,
  }));
  offsets.sent = [
    ...offsets.sent.filter((sent) => !isOwn(sent) || added.every(({ partition }) => partition !== sent.partition)),
    ...added,
  ];
  return wrong;
}

/** Reports a committed offset among those due that is still pending. */
function checkDueOffsets(offsets: TransactionOffsets, isDue: (sent: SentOffset) => boolean): string | null {
  const lacking = offsets.sent.find((sent) => sent.isCommitted && isDue(sent));
  if (lacking === undefined) return null;
  offsets.sent = offsets.sent.filter((sent) => !sent.isCommitted || !isDue(sent));
  return `offset ${lacking.offset} of ${lacking.partition} does not count for group ${lacking.group}, though its transaction was committed`;
}

/**
 * Returns whether the event applies, replaces or removes a pending offset, or ends its transaction without a reported
 * commit.
 */
function settles(event: Event, sent: SentOffset): boolean {
  switch (event.type) {
    case 'TransactionBegun':
      return event.transactionalId === sent.transactionalId && !sent.isCommitted;
    case 'OffsetsCommitted':
      return (
        event.groupId === sent.group &&
        event.offsets.some(
          (one) => partitionKey(one) === sent.partition && (one.offset === sent.offset || event.memberId !== ''),
        )
      );
    case 'GroupLoaded':
      return event.groupId === sent.group && event.offsets[sent.partition] === sent.offset;
    case 'OffsetsRemoved':
      return event.groupId === sent.group && event.partitions.includes(sent.partition);
    case 'GroupDeleted':
      return event.groupId === sent.group;
    default:
      return false;
  }
}
