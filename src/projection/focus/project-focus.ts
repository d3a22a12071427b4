import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { ProducerBatch, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { lastOffsetAt } from '../../engine/log/batch-list.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import { journeyOfCommand } from '../clients/journey.ts';
import { memoize } from '../memoize.ts';
import { share } from '../share.ts';
import type { EpochSpan, PartitionKey, OffsetRange } from '../view.ts';
import type {
  BufferedValue,
  BufferView,
  FocusView,
  ReadValue,
  ReplicaRecords,
  SentMessage,
  SessionView,
  WatermarkRise,
} from './focus-view.ts';
import type { RecordView } from './record-view.ts';
import { isMessage, recordsBetween, shortened, type MessageIdentity } from './log-records.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { FileTree } from '../../engine/kernel/files.ts';
import type { Codecs } from '../../engine/kernel/codecs.ts';
import { brokerOfProgram } from '../../engine/machine/process-kinds.ts';
import { currentHighWatermark, type CommitLookup, type CommitPoint } from '../commit-history.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { LaneWatch } from './lanes-view.ts';
import type { Partition } from '../../engine/broker/partition/partition.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { BrokerId, Offset } from '../../engine/kernel/units.ts';
import { sessionExpiryOf } from '../../engine/world/cluster-image.ts';
import { deliveryOf } from './message-delivery.ts';
import { isrDeadlinesOf } from './isr-deadlines.ts';
import { projectLanes } from './project-lanes.ts';
import { brokerRunner, logParts, logSource } from './replica-log.ts';
import { latestOwnCommand, trailOfCommand } from '../records/fate.ts';
import { truncatedRecords } from './truncated-records.ts';
import type { RecordHistory } from '../records/record-history.ts';
import { dateAt } from '../clock.ts';

/** No tank has more rows than this. */
const TANK_ROWS = 24;
const NO_EPOCHS: readonly EpochSpan[] = [];
const LAST_READ_COUNT = 5;
const BUFFERED_COUNT = 4;
/** Longer than an acknowledgment takes in slow motion. */
const DELAYED_US = 3_000_000;
const US_PER_MS = 1000;

interface Histories {
  readonly clients: () => ClientsHistory;
  readonly commits: CommitLookup;
  readonly records: RecordHistory;
}

/** Projects the records of one partition, or of the given lanes. The view keeps its identity if nothing in it changed. */
export function projectFocus(
  world: World,
  { clients, commits, records }: Histories,
  key: PartitionKey,
  before: FocusView | null,
  lanes?: readonly LaneWatch[],
): FocusView {
  const history = clients();
  const message = latestMessage(world, records);
  const mine = message === null ? null : { value: message.value, timestampMs: message.timestampMs };
  const leader = leaderOf(runningBrokers(world), key);
  const highWatermark = currentHighWatermark(
    commits(key),
    leader === null ? undefined : { leaderEpoch: leader.leaderEpoch, highWatermark: leader.log.highWatermark },
  );
  const watermark = watermarkRise(history, key, highWatermark);
  const times = { nowUs: world.nowUs, committedUs: watermark.atUs, sentUs: message?.atUs ?? 0 };
  const buffers: Record<string, BufferView> = {};
  for (const { environment, state } of world.runners) {
    const process = state.process.state;
    if (process?.kind === 'producer') buffers[environment.spec.host] = bufferOf(process.state, key, times, mine);
  }
  const view = {
    key,
    replicas:
      lanes === undefined
        ? replicasOf(
            world,
            { history, records },
            { key, highWatermark, epochs: commits(key)?.epochs ?? NO_EPOCHS },
            message,
          )
        : [],
    watermark,
    requiredOffset: requiredOffsetOf(world, key, leader),
    isrDeadlines: isrDeadlinesOf(world, leader),
    sessions: lanes === undefined ? sessionsOf(world) : [],
    lastRead: lastReadOf(history, key, message),
    buffers,
    message,
    ...(lanes === undefined ? {} : { lanes: projectLanes(world, { clients: history, records }, lanes, mine) }),
  };
  return share(before ?? undefined, view);
}

function latestMessage(world: World, records: RecordHistory): SentMessage | null {
  const issued = latestOwnCommand(world);
  const trail = issued === undefined ? null : trailOfCommand(records, world, issued);
  if (issued === undefined || trail === null) return null;
  const {
    atUs,
    command: { client, topic, key, partition, value, timestampMs },
  } = issued;
  return {
    client,
    topic,
    key,
    partition,
    value: value === null ? null : shortened(value),
    atUs,
    timestampMs: timestampMs ?? Math.floor(dateAt(world, atUs)),
    journey: journeyOfCommand(world, issued, trail),
    delivery: deliveryOf(trail),
  };
}

function replicasOf(
  world: World,
  { history, records }: { readonly history: ClientsHistory; readonly records: RecordHistory },
  { key, highWatermark, epochs }: Pick<CommitPoint, 'highWatermark' | 'epochs'> & { readonly key: PartitionKey },
  message: SentMessage | null,
): ReplicaRecords[] {
  const brokers = world.runners.flatMap((runner) => {
    const config = brokerOfProgram(runner.environment.spec.process);
    return config === null ? [] : [{ runner, config }];
  });
  const formerEnds = formerEndsOf(history, key);
  const appends = message?.journey.key === key ? message.delivery.appends : [];
  const mine = { value: message?.value ?? null, timestampMs: message?.timestampMs ?? Infinity };
  return brokers.map(({ runner, config }) => {
    const source = logSource(runner, key);
    const shown = shownRecords(runner, source, key, highWatermark, epochs, mine.value, mine.timestampMs, world.codecs);
    // The user's message stays in view wherever it is in the log.
    const pinned = [...new Set(appends.map(({ offset }) => offset))]
      .filter((offset) => !shown.some((record) => record.offset === offset))
      .flatMap((from) =>
        recordsBetween(logParts(runner, source, key), { from, end: from + 1 }, { codecs: world.codecs, mine }),
      )
      .filter(({ isMine }) => isMine);
    const formerEnd = formerEnds.get(config.brokerId) ?? null;
    return {
      brokerId: config.brokerId,
      records: pinned.length === 0 ? shown : [...pinned, ...shown].sort((a, b) => a.offset - b.offset),
      formerEnd,
      truncated: formerEnd?.isTruncated === true ? truncatedRecords(history, records, key, config.brokerId) : [],
    };
  });
}

function formerEndsOf(
  { steps }: ClientsHistory,
  key: PartitionKey,
): ReadonlyMap<BrokerId, ReplicaRecords['formerEnd']> {
  const { topic, partition } = parsePartitionName(key);
  const ends = new Map<BrokerId, ReplicaRecords['formerEnd']>();
  for (const { event } of steps.items.toReversed()) {
    if (event.type !== 'RecordsAppended' && event.type !== 'LogTruncated') continue;
    if (event.partition !== partition || event.topic !== topic || ends.has(event.brokerId)) continue;
    const isTruncated = event.type === 'LogTruncated';
    ends.set(event.brokerId, { offset: isTruncated ? event.from : event.logEndOffset, isTruncated });
  }
  return ends;
}

function requiredOffsetOf(world: World, key: PartitionKey, leader: Partition | null): Offset | null {
  const broker = runningBrokers(world).find(({ partitions }) => mapGet(partitions, key) === leader);
  const waiting = broker?.delayedProduce.operations
    .filter(({ requester }) => requester.kind === 'client')
    .flatMap(({ partitions }) => partitions);
  return waiting?.find((status) => status.key === key && status.acksPending)?.requiredOffset ?? null;
}

function sessionsOf(world: World): SessionView[] {
  return world.runners.flatMap(({ environment }) => {
    const brokerId = brokerOfProgram(environment.spec.process)?.brokerId;
    const expiry = brokerId === undefined ? null : sessionExpiryOf(world, brokerId);
    return brokerId === undefined || expiry === null ? [] : [{ brokerId, ...expiry }];
  });
}

/** Reads a replica from its log in memory, or from its files if the broker has not loaded it. */
const shownRecords = memoize(
  (
    runner: Runner,
    source: LogState | FileTree,
    key: PartitionKey,
    highWatermark: number,
    leaderEpochs: readonly EpochSpan[],
    value: string | null,
    timestampMs: number,
    codecs: Codecs,
  ) => {
    const parts = logParts(runner, source, key);
    const end = Math.max(
      0,
      ...parts.map(({ batches }) => (batches.length === 0 ? 0 : lastOffsetAt(batches, batches.length - 1) + 1)),
    );
    const newest = { from: end - TANK_ROWS, end };
    const read = (range: OffsetRange): RecordView[] =>
      recordsBetween(parts, range, { codecs, mine: { value, timestampMs } });
    const newestRecords = read(newest);
    const lastEpoch = newestRecords.at(-1)?.leaderEpoch ?? Infinity;
    const divergesFrom = leaderEpochs.find(({ epoch }) => epoch > lastEpoch)?.startOffset ?? Infinity;
    // A tank shows the records around its last committed one as well as the newest ones.
    const committed = Math.min(highWatermark, end, divergesFrom);
    return [
      ...read({ from: committed - TANK_ROWS, end: Math.min(committed + TANK_ROWS, newest.from) }),
      ...newestRecords,
    ];
  },
);

/** Returns the records that one broker stores of a partition within a range of offsets. */
export function replicaRecordsBetween(
  world: World,
  { brokerId, key }: { readonly brokerId: number; readonly key: PartitionKey },
  range: OffsetRange,
): RecordView[] {
  const runner = brokerRunner(world, brokerId);
  if (runner === undefined) return [];
  return recordsBetween(logParts(runner, logSource(runner, key), key), range, {
    codecs: world.codecs,
    mine: null,
  });
}

function watermarkRise({ steps }: ClientsHistory, key: PartitionKey, to: Offset): WatermarkRise {
  const last = steps.items.findLast(
    ({ event }) =>
      event.type === 'HighWatermarkAdvanced' && event.role === 'leader' && `${event.topic}-${event.partition}` === key,
  );
  const event = last?.event;
  const from = event?.type === 'HighWatermarkAdvanced' && event.highWatermark === to ? event.previous : to;
  return { from, to, atUs: last?.id.atUs ?? 0 };
}

function lastReadOf({ steps }: ClientsHistory, key: PartitionKey, message: SentMessage | null): FocusView['lastRead'] {
  const lastRead: Record<string, ReadValue[]> = {};
  for (const { id, event } of steps.items.toReversed()) {
    if (event.type !== 'RecordsConsumed') continue;
    const values = (lastRead[event.client] ??= []);
    if (values.length >= LAST_READ_COUNT || `${event.topic}-${event.partition}` !== key) continue;
    const hasNoGaps = event.values.length === event.nextOffset - event.baseOffset;
    for (let i = event.values.length - 1; i >= 0 && values.length < LAST_READ_COUNT; i--) {
      const value = shortened(event.values[i] ?? '');
      const offset = hasNoGaps ? event.baseOffset + i : null;
      const isMine =
        message !== null &&
        id.atUs >= message.atUs &&
        value === (message.value ?? '') &&
        (offset === null || message.delivery.appends.some((append) => append.offset === offset));
      values.push({ offset, value, isMine });
    }
  }
  return lastRead;
}

function bufferOf(
  state: ProducerState,
  key: PartitionKey,
  { nowUs, committedUs, sentUs }: Readonly<Record<'nowUs' | 'committedUs' | 'sentUs', number>>,
  mine: MessageIdentity | null,
): BufferView {
  const inFlight = mapValues(state.requests)
    .flatMap(({ batches }) => batches)
    .filter(({ topic, partition }) => `${topic}-${partition}` === key);
  const batches = [...inFlight, ...(mapGet(state.queues, key) ?? [])].sort((a, b) => a.id - b.id);
  const stateOf = (batch: ProducerBatch): BufferedValue['state'] =>
    inFlight.includes(batch) ? 'inFlight' : batch.attempts > 0 ? 'retrying' : 'waiting';
  const valuesOf = (batch: ProducerBatch, count?: number): BufferedValue[] =>
    arrayToList(batch.records)
      .slice(0, count)
      .map(({ value, record }) => ({
        value: shortened(value),
        state: stateOf(batch),
        isMine: isMessage(mine, shortened(value), record.timestamp),
      }));
  const oldest = batches
    .slice(0, BUFFERED_COUNT)
    .flatMap((batch) => valuesOf(batch, BUFFERED_COUNT))
    .slice(0, BUFFERED_COUNT);
  // Batches are in order of creation, so the user's message is in the last one that existed when it was sent or in the next.
  const next = batches.findIndex(({ createdUs }) => createdUs >= sentUs);
  const around = next < 0 ? batches.slice(-1) : batches.slice(Math.max(0, next - 1), next + 1);
  const later =
    mine === null || oldest.some(({ isMine }) => isMine)
      ? undefined
      : around.flatMap((batch) => valuesOf(batch)).find(({ isMine }) => isMine);
  const waitUs = DELAYED_US + state.settings.lingerMs * US_PER_MS;
  return {
    recordsPerSecond: state.grid === null ? 0 : state.config.workload.recordsPerSecond,
    count: batches.reduce((sum, { records }) => sum + records.length, 0),
    oldest: later === undefined ? oldest : [...oldest.slice(0, -1), later],
    isDelayed: batches.some(
      ({ attempts, createdUs }) => attempts > 0 || nowUs - Math.max(createdUs, committedUs) > waitUs,
    ),
  };
}
