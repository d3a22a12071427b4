import type { ConsumedRange } from '../../engine/client/trace.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { HostName, Offset } from '../../engine/kernel/units.ts';
import { segmentList } from '../../engine/log/log-state.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerInProcess, consumerInProcess } from '../../engine/machine/process-kinds.ts';
import type { Partition } from '../../engine/broker/partition/partition.ts';
import type { World } from '../../engine/world/world-state.ts';
import { isDeposedCoordinator, leaderOf, leadersOf, runningBrokers } from '../leaders.ts';
import { listHoles } from '../log-holes.ts';
import type { EpochSpan, OffsetRange, PartitionKey } from '../view.ts';
import type { PositionChange } from './ledger.ts';
import type { TransactionalBatch } from './log-outline.ts';
import { simulatesProcessing } from '../../engine/client/consumer/state/application-state.ts';

export type ReadInput = { readonly client: HostName; readonly key: PartitionKey } & (
  | ({ readonly type: 'moved' } & PositionChange)
  | { readonly type: 'polled'; readonly span: OffsetRange; readonly ranges: readonly ConsumedRange[] }
  | { readonly type: 'processed' | 'failed'; readonly offset: Offset }
  | { readonly type: 'released' }
);

export type LogInput = { readonly key: PartitionKey } & (
  | {
      readonly type: 'elected';
      readonly topicId: string;
      readonly inherited: readonly EpochSpan[];
      readonly own: EpochSpan;
    }
  | ({ readonly type: 'appended'; readonly leaderEpoch: number } & TransactionalBatch)
  | { readonly type: 'compacted'; readonly holes: readonly OffsetRange[] }
);

interface GroupOffset {
  readonly groupId: string;
  readonly key: PartitionKey;
  readonly offset: Offset;
}

/** What a trace event means for the ledgers. Inputs are plain JSON, and can be replayed without a world. */
export type ProcessingInput =
  | ReadInput
  | LogInput
  | { readonly type: 'joined'; readonly client: HostName; readonly groupId: string; readonly works: boolean }
  | { readonly type: 'transactional'; readonly client: HostName; readonly transactionalId: string }
  | { readonly type: 'started' | 'stopped' | 'aborted'; readonly client: HostName }
  | ({ readonly type: 'committed'; readonly isByMember: boolean } & GroupOffset)
  | ({ readonly type: 'offsetSent'; readonly client: HostName } & GroupOffset)
  | { readonly type: 'transactionEnded'; readonly transactionalId: string; readonly isCommitted: boolean }
  | { readonly type: 'topicDeleted'; readonly topic: string }
  | { readonly type: 'groupDeleted'; readonly groupId: string };

const NONE: readonly ProcessingInput[] = [];

/** Returns the inputs for a trace record. `world` must be the one that has just emitted it. */
export function inputsOf(record: TraceRecord, world: World): readonly ProcessingInput[] {
  const { event, host: client } = record;
  switch (event.type) {
    case 'PartitionsAssigned':
      return [{ type: 'joined', client, groupId: event.group, works: event.works }];
    case 'PartitionsRevoked':
    case 'PartitionsLost':
      return event.partitions.map((key) => ({ type: 'released', client, key }));
    case 'PositionReset': {
      const key = keyOf(event);
      const log = leaderOf(runningBrokers(world), key)?.log;
      const stored = log === undefined ? null : { from: log.logStartOffset, end: log.logEndOffset };
      const runner = world.runners[record.id.machine];
      const isReadCommitted = consumerInProcess(runner?.state.process.state)?.settings.isolation === 'read_committed';
      const cause = event.cause === 'seekToBound' ? 'seek' : event.cause;
      return [{ type: 'moved', client, key, offset: event.offset, cause, stored, isReadCommitted }];
    }
    case 'RecordsConsumed': {
      const { ranges, baseOffset: from, nextOffset: end } = event;
      return ranges === undefined ? NONE : [{ type: 'polled', client, key: keyOf(event), span: { from, end }, ranges }];
    }
    case 'RecordProcessed':
      return [{ type: 'processed', client, key: keyOf(event), offset: event.offset }];
    case 'ProcessingFailed':
      return [{ type: 'failed', client, key: keyOf(event), offset: event.offset }];
    case 'ProcessStarting':
      return [{ type: 'started', client }];
    case 'ProcessKilled':
    case 'ProcessExited':
    case 'PoweredOff':
      return [{ type: 'stopped', client }];
    case 'OffsetsCommitted':
      return event.offsets.map((row) => ({
        type: 'committed',
        groupId: event.groupId,
        key: keyOf(row),
        offset: row.offset,
        isByMember: event.memberId !== '',
      }));
    case 'GroupDeleted':
      return [{ type: 'groupDeleted', groupId: event.groupId }];
    case 'TopicDeleted':
      return [{ type: 'topicDeleted', topic: event.topic }];
    case 'BecameLeader':
    case 'RecordsAppended':
    case 'LogCleaned':
      return event.topic.startsWith('__') ? NONE : logInputsOf(record, world);
    default:
      return transactionInputsOf(record, world);
  }
}

function transactionInputsOf({ event, host: client }: TraceRecord, world: World): readonly ProcessingInput[] {
  switch (event.type) {
    case 'ProducerIdAssigned':
      return event.transactionalId === null
        ? NONE
        : [{ type: 'transactional', client, transactionalId: event.transactionalId }];
    case 'TransactionOffsetsSent':
      return event.offsets.map((row) => ({
        type: 'offsetSent',
        client,
        groupId: event.group,
        key: keyOf(row),
        offset: row.offset,
      }));
    case 'TransactionAborted':
      return [{ type: 'aborted', client }];
    case 'TransactionStateChanged':
      // A coordinator that resumes after a pause may report the end of a transaction while a later one is open.
      return event.state === 'Ongoing' || isDeposedCoordinator(world, event.brokerId, event.transactionalId)
        ? NONE
        : [
            {
              type: 'transactionEnded',
              transactionalId: event.transactionalId,
              isCommitted: event.state.endsWith('Commit'),
            },
          ];
    default:
      return NONE;
  }
}

function logInputsOf({ event, id }: TraceRecord, world: World): readonly ProcessingInput[] {
  if (event.type === 'RecordsAppended') {
    if (event.role !== 'leader' || event.producer?.isTransactional !== true) return NONE;
    const { leaderEpoch, baseOffset: from, logEndOffset: end } = event;
    const { producerId, marker } = event.producer;
    return [{ type: 'appended', key: keyOf(event), leaderEpoch, from, end, producerId, marker }];
  }
  if (event.type !== 'BecameLeader' && event.type !== 'LogCleaned') return NONE;
  const key = keyOf(event);
  const broker = brokerInProcess(world.runners[id.machine]?.state.process.state ?? null);
  const replica: Partition | undefined = broker === null ? undefined : mapGet(broker.partitions, key);
  if (replica === undefined) return NONE;
  const { log, role } = replica;
  if (event.type === 'BecameLeader') {
    const own = { epoch: event.leaderEpoch, startOffset: event.logEndOffset };
    return [
      {
        type: 'elected',
        key,
        topicId: event.topicId,
        inherited: log.leaderEpochs.filter(({ epoch }) => epoch < own.epoch),
        own,
      },
    ];
  }
  if (role.kind !== 'leader') return NONE;
  return [
    {
      type: 'compacted',
      key,
      holes: listHoles(segmentList(log), { from: log.logStartOffset, end: log.logEndOffset }, world.codecs),
    },
  ];
}

function keyOf({ topic, partition }: { readonly topic: string; readonly partition: number }): PartitionKey {
  return partitionName(topic, partition);
}

/** Returns the inputs that describe a world whose earlier trace was not recorded. */
export function initialInputsOf(world: World): readonly ProcessingInput[] {
  const partitions = [...leadersOf(runningBrokers(world)).keys()].filter((key) => !key.startsWith('__'));
  return [
    ...partitions.map((key): ProcessingInput => ({ type: 'compacted', key, holes: [] })),
    ...world.runners.flatMap(({ state: { process } }): readonly ProcessingInput[] => {
      const consumer = consumerInProcess(process.state);
      if (consumer === null) return NONE;
      const { config, group } = consumer;
      if (group === null) return NONE;
      return [
        {
          type: 'joined',
          client: config.clientId,
          groupId: group.settings.groupId,
          works: simulatesProcessing(config, true),
        },
      ];
    }),
  ];
}
