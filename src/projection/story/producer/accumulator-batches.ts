import { estimatedBytes } from '../../../engine/client/producer/compression.ts';
import { sequenceOf } from '../../../engine/client/producer/idempotence.ts';
import type {
  BatchedRecord,
  DrainedBatch,
  ProducerBatch,
  ProducerState,
} from '../../../engine/client/producer/producer-state.ts';
import { partitionOf, topicOf } from '../../../engine/client/shared/metadata.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { utf8Decode } from '../../../engine/kernel/bytes.ts';
import { parsePartitionName, partitionName } from '../../../engine/kernel/partition-name.ts';
import { arrayGet, arrayToList } from '../../../engine/kernel/persistent-array.ts';
import { mapEntries, mapGet, mapValues } from '../../../engine/kernel/persistent-map.ts';
import { msToUs } from '../../../engine/kernel/units.ts';
import { partitionForKey } from '../../../engine/protocol/murmur2.ts';
import { exactRecordSize, recordSizeUpperBound } from '../../../engine/protocol/record-size.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { shortened } from '../../focus/log-records.ts';
import { memoize } from '../../memoize.ts';
import { sendBlockedOn } from '../../producer/blocked-send.ts';
import type { PartitionKey } from '../../view.ts';
import { READING_US, type SentRecord } from '../story-frame.ts';
import { MAX_SENT, type BatchSource } from './batch-source.ts';
import { waitOf } from './queue-wait.ts';
import { sequenceRange } from './recent-requests.ts';
import type {
  BatchedRecordView,
  OpenBatch,
  PlacementView,
  Restart,
  SealedBatch,
  SenderInside,
  SentBatch,
} from '../../producer/sender-view.ts';

const MAX_RECORDS = 24;
const MAX_CLOSED = 2;
const MAX_BLOCKS = 32;

/** The user's record, and the batch that it is in. */
interface Followed {
  readonly sent: SentRecord;
  readonly batch: ProducerBatch;
  readonly index: number;
}

interface Context {
  readonly world: World;
  readonly state: ProducerState;
  readonly followed: Followed | null;
}

/** Returns the batches in a simulated producer's accumulator and requests. A paused producer waits for nothing. */
export function batchesOfProducer(
  world: World,
  state: ProducerState,
  { sent, isPaused }: { readonly sent: SentRecord | null; readonly isPaused: boolean },
): BatchSource {
  const held = [...mapValues(state.queues).flat(), ...mapValues(state.requests).flatMap(({ batches }) => batches)];
  const followed = sent === null ? null : findRecord(held, sent);
  const context = { world, state, followed };
  const { producerId = -1, producerEpoch = -1 } = state.transactionManager ?? {};
  const queueOf = (key: PartitionKey): readonly ProducerBatch[] => mapGet(state.queues, key) ?? [];
  return {
    inside: insideOf(context, held),
    identity: producerId < 0 ? null : { producerId, producerEpoch },
    keys: held.map(keyOf),
    followedKey: followed && keyOf(followed.batch),
    requests: mapEntries(state.requests)
      .map(([id, { nodeId, sentUs, batches }]) => ({
        id,
        brokerId: nodeId,
        sentUs,
        batches: batches.map((batch) => sealedBatchOf(context, batch)),
      }))
      .sort((a, b) => a.sentUs - b.sentUs || (a.batches[0]?.id ?? 0) - (b.batches[0]?.id ?? 0)),
    rowOf: (key) => {
      const { topic, partition } = parsePartitionName(key);
      const queue = queueOf(key);
      const open = queue.findLast(({ closed }) => !closed);
      const closed = queue.filter((batch) => batch !== open);
      return {
        key,
        leader: partitionOf(state.metadata, topic, partition)?.leader ?? -1,
        open: open === undefined ? null : openBatchOf(context, open),
        closed: closed
          .filter((batch, i) => i < MAX_CLOSED || batch === followed?.batch)
          .map((batch) => sealedBatchOf(context, batch)),
        closedCount: closed.length,
        queuedRecordCount: recordCountOf(queue),
        wait: isPaused ? null : waitOf(state, queue, world.nowUs),
        sent: state.lastDrained
          .filter((batch) => keyOf(batch) === key)
          .slice(-MAX_SENT)
          .reverse()
          .map((batch) => sentBatchOf(state, batch)),
      };
    },
    startsAtZero: (key) => {
      const sequences =
        state.transactionManager === null ? undefined : mapGet(state.transactionManager.partitions, key);
      return (
        sequences?.producerEpoch !== producerEpoch ||
        (sequences.inFlight[0]?.baseSequence ?? sequences.nextSequence) === 0
      );
    },
    queuedRecordCountOf: (key) => recordCountOf(queueOf(key)),
  };
}

function keyOf({ topic, partition }: Pick<ProducerBatch, 'topic' | 'partition'>): PartitionKey {
  return partitionName(topic, partition);
}

function recordCountOf(batches: readonly ProducerBatch[]): number {
  return batches.reduce((sum, { records }) => sum + records.length, 0);
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : shortened(utf8Decode(bytes));
}

const indexIn = memoize((batch: ProducerBatch, sent: SentRecord): number =>
  arrayToList(batch.records).findIndex(
    ({ record, value }) =>
      record.timestamp >= sent.timestampMs &&
      shortened(value) === (sent.value ?? '') &&
      textOf(record.key) === sent.key,
  ),
);

function findRecord(held: readonly ProducerBatch[], sent: SentRecord): Followed | null {
  const batch = held.find((one) => indexIn(one, sent) >= 0);
  return batch === undefined ? null : { sent, batch, index: indexIn(batch, sent) };
}

function insideOf(context: Context, held: readonly ProducerBatch[]): SenderInside {
  const { state } = context;
  const { blocked, successor, transactionManager: manager } = state;
  const buffered = held.filter(({ isSplit }) => !isSplit);
  const [first] = blocked;
  const on = sendBlockedOn(state);
  return {
    placement: placementOf(context),
    usedBytes: state.usedBytes,
    blocks:
      buffered.length > MAX_BLOCKS ? null : buffered.sort((a, b) => a.id - b.id).map(({ bufferBytes }) => bufferBytes),
    heldCount: recordCountOf(held),
    blocked:
      first === undefined || on === null
        ? null
        : { count: blocked.length, on, untilUs: first.sinceUs + msToUs(state.settings.maxBlockMs) },
    closing: successor === null ? null : successor === 'exit' ? 'exit' : 'restart',
    restart: restartOf(state),
    fatalError: manager?.state === 'FATAL_ERROR' ? (manager.lastError?.error ?? null) : null,
  };
}

function restartOf({ lastReplacement }: ProducerState): Restart | null {
  if (lastReplacement === null || lastReplacement.end === null) return null;
  const { start, end, hasAborted } = lastReplacement;
  return {
    atUs: end.atUs,
    deliveredCount: end.acknowledged - start.acknowledged,
    failedCount: end.failed - start.failed,
    hasAborted,
  };
}

/** The decision on the user's record stays for long enough to be read, although later records pass. */
function placementOf({ world, state, followed }: Context): PlacementView | null {
  const { lastPlacement: last, settings, metadata } = state;
  const viewOf = (
    { topic, partition }: Pick<ProducerBatch, 'topic' | 'partition'>,
    recordKey: Uint8Array | null,
    isExplicit: boolean,
  ): PlacementView | null => {
    const { isRoundRobin, ignoresKeys } = settings.partitioner;
    const rule = isExplicit
      ? 'explicit'
      : isRoundRobin
        ? 'roundRobin'
        : recordKey === null || ignoresKeys
          ? 'sticky'
          : 'hash';
    const partitionCount = topicOf(metadata, topic)?.partitions.length ?? 0;
    // The equation no longer holds if the number of partitions has changed since.
    const isOutdated =
      partitionCount === 0 ||
      (rule === 'hash' && recordKey !== null && partitionForKey(recordKey, partitionCount) !== partition);
    return isOutdated
      ? null
      : { rule, recordKey: textOf(recordKey), key: partitionName(topic, partition), partitionCount };
  };
  if (followed !== null && world.nowUs < followed.sent.atUs + READING_US) {
    const { sent, batch, index } = followed;
    const command = world.commands.findLast(({ id }) => id === sent.commandId)?.command;
    return viewOf(
      batch,
      arrayGet(batch.records, index)?.record.key ?? null,
      command?.type === 'produce' && command.partition !== null,
    );
  }
  if (last === null) return null;
  const { topic, partition, record } = last.record;
  return viewOf({ topic, partition: last.partition }, record.key, partition !== null);
}

function openBatchOf({ state, followed }: Context, batch: ProducerBatch): OpenBatch {
  const { records, id, sizeBytes, bufferBytes } = batch;
  const followedIndex = followed?.batch === batch ? followed.index : -1;
  const from = Math.max(0, records.length - MAX_RECORDS);
  const indexes = [
    ...(followedIndex >= 0 && followedIndex < from ? [followedIndex] : []),
    ...Array.from({ length: records.length - from }, (_, i) => from + i),
  ];
  const recordAt = (index: number): BatchedRecord => required(arrayGet(records, index), 'a record of the batch');
  const { lastPlacement: last } = state;
  return {
    id,
    recordCount: records.length,
    sizeBytes: estimatedBytes({ state }, batch),
    uncompressedBytes: sizeBytes,
    bufferBytes,
    records: indexes.map((index): BatchedRecordView => {
      const { record, value } = recordAt(index);
      const deltas = { timestampDelta: record.timestamp - batch.baseTimestamp, offsetDelta: index };
      return {
        index,
        key: textOf(record.key),
        value: record.value === null ? null : shortened(value),
        sizeBytes: exactRecordSize(recordSizeUpperBound(record), deltas),
        isFollowed: index === followedIndex,
      };
    }),
    addedUs: last?.record.record === recordAt(records.length - 1).record ? last.atUs : null,
  };
}

function sealedBatchOf({ state, followed }: Context, batch: ProducerBatch): SealedBatch {
  const sequenced = sequenceOf({ state }, batch);
  return {
    id: batch.id,
    key: keyOf(batch),
    recordCount: batch.records.length,
    sizeBytes: batch.sentBytes > 0 ? batch.sentBytes : estimatedBytes({ state }, batch),
    closedBy: batch.attempts > 0 || batch.isSplit ? 'retry' : batch.isFlushed ? 'flush' : 'full',
    retryCount: batch.attempts,
    sequences: sequenced && sequenceRange(sequenced.baseSequence, sequenced.recordCount),
    followed: followed?.batch === batch ? (followed.sent.value ?? '') : null,
  };
}

function sentBatchOf({ workloadSinceUs }: ProducerState, batch: DrainedBatch): SentBatch {
  const { id, drainedUs, createdUs, reason, recordCount, codec, uncompressedBytes, sentBytes } = batch;
  return {
    id: `${id} ${drainedUs}`,
    atUs: drainedUs,
    reason,
    waitedUs: drainedUs - createdUs,
    recordCount,
    codec,
    isCurrent: drainedUs >= workloadSinceUs,
    uncompressedBytes,
    sentBytes,
  };
}
