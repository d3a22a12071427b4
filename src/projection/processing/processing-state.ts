import { unreachable } from '../../engine/kernel/assert.ts';
import {
  emptyMap,
  mapDelete,
  mapEntries,
  mapGet,
  mapKeys,
  mapSet,
  type PersistentMap,
} from '../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { ConsumedRange } from '../../engine/client/trace.ts';
import { commonEnd } from '../commit-history.ts';
import type { PartitionKey } from '../view.ts';
import {
  ADDED_PARTITION_LEDGER,
  changeReader,
  commitOffset,
  countProcessed,
  failRecord,
  markSkipped,
  movePosition,
  NEW_LEDGER,
  poll,
  truncateLedger,
  unskip,
  type Ledger,
  type Occasion,
  type Reader,
} from './ledger.ts';
import { NEW_OUTLINE, truncateOutline, withBatch, type LogOutline } from './log-outline.ts';
import type { LogInput, ProcessingInput, ReadInput } from './processing-inputs.ts';
import { overwrite, within } from './ranges.ts';
import { parsePartitionName, partitionName } from '../../engine/kernel/partition-name.ts';

/** The ledgers of all groups. The state is immutable, so a checkpoint is a reference. */
export interface ProcessingState {
  /** The running group members. */
  readonly members: PersistentMap<{ readonly groupId: string; readonly works: boolean }>;
  /** The `transactional.id` of each running client that has one. */
  readonly transactionalIds: PersistentMap<string>;
  /** For each `transactional.id`, the client that has sent offsets to the open transaction. */
  readonly committers: PersistentMap<HostName>;
  readonly partitions: PersistentMap<PartitionLedgers>;
}

interface PartitionLedgers {
  readonly log: LogOutline;
  readonly groups: ReadonlyMap<string, Ledger>;
}

export const NOTHING_PROCESSED: ProcessingState = {
  members: emptyMap(),
  transactionalIds: emptyMap(),
  committers: emptyMap(),
  partitions: emptyMap(),
};

const NEW_PARTITION: PartitionLedgers = { log: NEW_OUTLINE, groups: new Map() };

export type TimedInput = ProcessingInput & { readonly atUs: InstantUs };

const READER_CHANGES: Readonly<Record<'started' | 'stopped' | 'aborted', Partial<Reader>>> = {
  started: { isDown: false, uncommitted: null },
  stopped: { isDown: true, isHolding: false, inTransaction: [] },
  aborted: { inTransaction: [], committing: [] },
};

/** Returns the state after an input. */
export function applyInput(state: ProcessingState, input: TimedInput): ProcessingState {
  const { members, transactionalIds, committers, partitions } = state;
  switch (input.type) {
    case 'joined':
      return { ...state, members: mapSet(members, input.client, input) };
    case 'transactional':
      return { ...state, transactionalIds: mapSet(transactionalIds, input.client, input.transactionalId) };
    case 'started':
    case 'stopped':
    case 'aborted': {
      const { client, type } = input;
      const next = changeLedgersOf(state, input, (ledger, at) =>
        markSkipped(
          changeReader(ledger, client, () => READER_CHANGES[type]),
          at,
        ),
      );
      if (type !== 'stopped') return next;
      return { ...next, members: mapDelete(members, client), transactionalIds: mapDelete(transactionalIds, client) };
    }
    case 'moved':
    case 'polled':
    case 'processed':
    case 'failed':
    case 'released':
      return onRead(state, input);
    case 'committed':
      return changeLedger(state, input, (ledger) => commitOffset(ledger, input));
    case 'offsetSent':
      return changeLedger(
        { ...state, committers: mapSet(committers, mapGet(transactionalIds, input.client) ?? '', input.client) },
        input,
        (ledger) =>
          changeReader({ ...ledger, sentOffset: input.offset }, input.client, ({ committing, inTransaction }) => ({
            committing: overwrite(committing, inTransaction),
            inTransaction: [],
          })),
      );
    case 'transactionEnded':
      return onTransactionEnded(state, input);
    case 'elected':
    case 'appended':
    case 'compacted':
      return {
        ...state,
        partitions: mapSet(
          partitions,
          input.key,
          onLogChange(mapGet(partitions, input.key) ?? newPartition(state, input.key), input),
        ),
      };
    case 'topicDeleted': {
      const deleted = mapKeys(partitions).filter((key) => parsePartitionName(key).topic === input.topic);
      return { ...state, partitions: deleted.reduce((rest, key) => mapDelete(rest, key), partitions) };
    }
    case 'groupDeleted':
      return mapEntries(partitions)
        .filter(([, { groups }]) => groups.has(input.groupId))
        .reduce((next, [key]) => changeLedger(next, { key, groupId: input.groupId }, () => NEW_LEDGER), state);
    default:
      return unreachable(input);
  }
}

function onRead(state: ProcessingState, input: ReadInput & TimedInput): ProcessingState {
  const { client, key, atUs } = input;
  const member = mapGet(state.members, client);
  if (member === undefined) return state;
  return changeLedger(state, { key, groupId: member.groupId }, (ledger, log) => {
    const at = { client, atUs, log };
    const finish = (before: Ledger, ranges: readonly ConsumedRange[]): Ledger =>
      mapGet(state.transactionalIds, client) === undefined
        ? ranges.reduce((next, range) => countProcessed(next, at, range), before)
        : changeReader(before, client, ({ inTransaction }) => ({ inTransaction: overwrite(inTransaction, ranges) }));
    switch (input.type) {
      case 'moved':
        return movePosition(ledger, at, input);
      case 'polled': {
        // A member keeps its position when the topic is recreated, or when the recording starts late.
        const kept = {
          offset: input.span.from,
          cause: 'committedOffset',
          stored: null,
          isReadCommitted: ledger.isReadCommitted,
        } as const;
        const polled = poll(
          ledger.readers.has(client) ? ledger : movePosition(ledger, at, kept),
          at,
          input.span,
          input.ranges,
        );
        return member.works ? polled : finish(polled, input.ranges);
      }
      case 'processed':
        return finish(
          ledger,
          within(ledger.readers.get(client)?.polled ?? [], { from: input.offset, end: input.offset + 1 }),
        );
      case 'failed':
        return failRecord(ledger, input.offset);
      case 'released':
        return markSkipped(
          changeReader(ledger, client, () => ({ isHolding: false })),
          at,
        );
      default:
        return unreachable(input);
    }
  });
}

function onTransactionEnded(
  state: ProcessingState,
  { transactionalId, isCommitted, atUs }: Extract<TimedInput, { type: 'transactionEnded' }>,
): ProcessingState {
  const client = mapGet(state.committers, transactionalId);
  if (client === undefined) return state;
  const committers = mapDelete(state.committers, transactionalId);
  return changeLedgersOf({ ...state, committers }, { client, atUs }, (ledger, at) => {
    const ranges = isCommitted ? (ledger.readers.get(client)?.committing ?? []) : [];
    const counted = ranges.reduce((next, range) => countProcessed(next, at, range), ledger);
    return changeReader(counted, client, () => ({ committing: [], uncommitted: null }));
  });
}

/** Returns a new partition, with a ledger for each group that has had a position in the topic's first partition. */
function newPartition({ partitions }: ProcessingState, key: PartitionKey): PartitionLedgers {
  const { groups } = mapGet(partitions, partitionName(parsePartitionName(key).topic, 0)) ?? NEW_PARTITION;
  const reading = [...groups].filter(([, { readers }]) => readers.size > 0);
  return { ...NEW_PARTITION, groups: new Map(reading.map(([groupId]) => [groupId, ADDED_PARTITION_LEDGER])) };
}

function onLogChange(partition: PartitionLedgers, input: LogInput): PartitionLedgers {
  const { log, groups } = partition;
  const latestEpoch = log.epochs.at(-1)?.epoch ?? -1;
  const everyLedger = (change: (ledger: Ledger) => Ledger): PartitionLedgers['groups'] =>
    new Map([...groups].map(([groupId, ledger]) => [groupId, change(ledger)]));
  if (input.type === 'compacted') return { groups, log: { ...log, empty: overwrite(log.empty, input.holes) } };
  if (input.type === 'appended') {
    if (input.leaderEpoch < latestEpoch) return partition;
    const aborted =
      input.marker === 'ABORT' ? log.open.filter(({ producerId }) => producerId === input.producerId) : [];
    return {
      log: withBatch(log, input),
      groups: everyLedger((ledger) => (ledger.isReadCommitted ? unskip(ledger, aborted) : ledger)),
    };
  }
  const { topicId, own } = input;
  const epochs = [...input.inherited, own];
  if (log.topicId !== null && log.topicId !== topicId)
    return { ...NEW_PARTITION, log: { ...NEW_OUTLINE, topicId, epochs } };
  if (own.epoch <= latestEpoch) return partition;
  const from = commonEnd(log.epochs, epochs, own.startOffset);
  const next = { ...truncateOutline(log, from), topicId, epochs };
  return { log: next, groups: everyLedger((ledger) => truncateLedger(ledger, next, from)) };
}

/** Changes a group's ledger of a partition, unless the topic has been deleted. */
function changeLedger(
  state: ProcessingState,
  { key, groupId }: { readonly key: PartitionKey; readonly groupId: string },
  change: (ledger: Ledger, log: LogOutline) => Ledger,
): ProcessingState {
  const partition = mapGet(state.partitions, key);
  if (partition === undefined) return state;
  const { log } = partition;
  const groups = new Map(partition.groups).set(groupId, change(partition.groups.get(groupId) ?? NEW_LEDGER, log));
  return { ...state, partitions: mapSet(state.partitions, key, { log, groups }) };
}

/** Changes every ledger in which a client has read. */
function changeLedgersOf(
  state: ProcessingState,
  { client, atUs }: Omit<Occasion, 'log'>,
  change: (ledger: Ledger, at: Occasion) => Ledger,
): ProcessingState {
  let next = state;
  for (const [key, { groups }] of mapEntries(state.partitions))
    for (const [groupId, { readers }] of groups)
      if (readers.has(client))
        next = changeLedger(next, { key, groupId }, (ledger, log) => change(ledger, { client, atUs, log }));
  return next;
}
