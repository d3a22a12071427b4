import { scaleDraw } from '../../kernel/random.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { ShareFetchResponsePartitionData } from '../../protocol/generated/share-fetch-response.ts';
import { spliceRanges, rangesWithin, rangesOverlap } from '../../protocol/offset-ranges.ts';
import { isControlBatch, batchError, readRecords, baseOffset, lastOffset } from '../../protocol/record-batch.ts';
import type { AcknowledgeType, TopicIdPartition } from '../../protocol/share-protocol.ts';
import { consumedRecord } from '../consumer/take-records.ts';
import {
  type ShareConsumerState,
  type ShareConsumerWork,
  type Acknowledgment,
  type HeldRecord,
  deliveryTraceFields,
} from './share-consumer-state.ts';

/** Returns whether the application takes no further records. */
export function isApplicationStopped({
  config,
  closeByUs,
  isPaused,
  processedCount,
  failedCount,
}: ShareConsumerState): boolean {
  return closeByUs !== null || isPaused || processedCount + failedCount >= (config.console?.maxRecords ?? Infinity);
}

/** Processes the held records one at a time. The application acknowledges each explicitly, and then calls commitAsync(). */
export function processHeldRecords(work: ShareConsumerWork): void {
  const { state, scope } = work;
  const { nowUs } = scope.context;
  const finished: Acknowledgment[] = [];
  for (const held of state.records) {
    if (state.doneUs === Infinity && !isApplicationStopped(state))
      state.doneUs = nowUs + msToUs(state.config.processingMs ?? 0);
    if (state.doneUs > nowUs) break;
    state.doneUs = Infinity;
    finished.push(acknowledgmentOf(held, finishRecord(work, held)));
  }
  const left = state.records.slice(finished.length);
  const renewed = left.filter(({ renewAtUs }) => renewAtUs <= nowUs).map((held) => acknowledgmentOf(held, 'renew'));
  const added = [...finished, ...renewed];
  if (added.length === 0) return;
  state.records = left.map((held) =>
    held.renewAtUs <= nowUs ? { ...held, renewAtUs: renewalTimeUs(work, held.lockMs) } : held,
  );
  // A request may name an offset only once, so the latest acknowledgment replaces an earlier one.
  state.acknowledgments = [
    ...new Map(
      [...state.acknowledgments, ...added].map((one) => [
        `${one.nodeId} ${one.topicId} ${one.partition} ${one.firstOffset}`,
        one,
      ]),
    ).values(),
  ];
}

function acknowledgmentOf(held: HeldRecord, type: AcknowledgeType): Acknowledgment {
  const { nodeId, topicId, partition, firstOffset } = held;
  return { nodeId, topicId, partition, firstOffset, lastOffset: firstOffset, type };
}

function renewalTimeUs({ state, scope }: ShareConsumerWork, lockMs: number): InstantUs {
  return state.config.renewLocks === true ? scope.context.nowUs + msToUs(lockMs / 2) : Infinity;
}

function finishRecord({ state, scope }: ShareConsumerWork, held: HeldRecord): AcknowledgeType {
  const { poisonValue, failEvery = 0, onFailure = 'release', console: printer } = state.config;
  const { record, deliveryCount } = held;
  const value = record.value ?? '';
  const fails =
    value.trimEnd() === poisonValue?.trimEnd() ||
    (failEvery > 0 && scaleDraw(scope.context.draw('processing'), failEvery) === 0);
  if (fails) state.failedCount++;
  else state.processedCount++;
  const outcome = fails ? onFailure : (printer?.acknowledge ?? 'accept');
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'ShareRecordProcessed',
      ...deliveryTraceFields(state, held),
      offset: record.offset,
      value,
      deliveryCount,
      outcome,
      ...(printer === undefined ? {} : { record }),
    },
  });
  return outcome;
}

/**
 * Queues the acquired records of a response (ShareCompletedFetch). Its batches may hold other records too. An acquired
 * offset without a record, such as a transaction marker, is acknowledged as a gap, and a corrupt batch is rejected.
 */
export function receiveAcquired(
  work: ShareConsumerWork,
  from: TopicIdPartition & { readonly nodeId: number },
  data: ShareFetchResponsePartitionData,
  lockMs: number,
): void {
  const { state, scope } = work;
  const held: HeldRecord[] = [];
  let unused: readonly Acknowledgment[] = data.acquiredRecords.map((range) => ({ ...from, ...range, type: 'gap' }));
  for (const batch of (data.records ?? []).filter((one) => !isControlBatch(one))) {
    const read = batchError(batch) === null ? readRecords(batch, scope.context.codecs) : null;
    if (read?.ok !== true) {
      const range = { firstOffset: baseOffset(batch), lastOffset: lastOffset(batch) };
      unused = spliceRanges(
        unused,
        range,
        rangesWithin(unused, range).map((one) => ({ ...one, type: 'reject' })),
      );
      continue;
    }
    for (const record of read.records) {
      const range = { firstOffset: record.offset, lastOffset: record.offset };
      const deliveryCount = data.acquiredRecords.find((one) => rangesOverlap(one, range))?.deliveryCount;
      if (deliveryCount === undefined) continue;
      held.push({
        ...from,
        ...range,
        record: consumedRecord(record, batch),
        deliveryCount,
        lockMs,
        renewAtUs: renewalTimeUs(work, lockMs),
      });
      unused = spliceRanges(unused, range, []);
    }
  }
  state.records = [...state.records, ...held];
  state.acknowledgments = [...state.acknowledgments, ...unused];
  scope.effects.push({
    type: 'trace',
    event: { type: 'ShareRecordsReceived', ...deliveryTraceFields(state, from), ranges: data.acquiredRecords },
  });
}
