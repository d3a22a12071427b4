import { scaleDraw } from '../../kernel/random.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { ShareFetchResponsePartitionData } from '../../protocol/generated/share-fetch-response.ts';
import { spliceRanges, rangesWithin, rangesOverlap } from '../../protocol/offset-ranges.ts';
import { isControlBatch, batchError, readRecords, baseOffset, lastOffset } from '../../protocol/record-batch.ts';
import type { AcknowledgeType, TopicIdPartition } from '../../protocol/share-protocol.ts';
import { consumedRecord } from '../consumer/take-records.ts';
import { acknowledgementStyle } from './acknowledgement-mode.ts';
import {
  type ShareConsumerState,
  type ShareConsumerWork,
  type Acknowledgment,
  type HeldRecord,
  deliveryTraceFields,
  failShareConsumer,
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

/** What acknowledge() throws in implicit mode (ShareConsumerImpl.ensureExplicitAcknowledgement). */
const IMPLICIT_MODE_EXCEPTION = {
  error: 'IllegalStateException',
  message: 'Implicit acknowledgement of delivery is being used.',
};

/** Processes the held records one at a time, and queues their acknowledgments. */
export function processHeldRecords(work: ShareConsumerWork): void {
  const { state, scope } = work;
  const { nowUs } = scope.context;
  const isImplicit = acknowledgementStyle(state.config) === 'implicit';
  const finished: Acknowledgment[] = [];
  const inPoll = isImplicit ? [...state.processedInPoll] : finished;
  let doneCount = 0;
  for (const held of state.records) {
    if (state.doneUs === Infinity && !isApplicationStopped(state)) {
      if (state.polledCount === 0) state.polledCount = pollSize(state, doneCount);
      state.doneUs = nowUs + msToUs(state.config.processingMs ?? 0);
    }
    if (state.doneUs > nowUs) break;
    state.doneUs = Infinity;
    const outcome = outcomeOf(work, held);
    if (isImplicit && outcome !== 'accept') return failInImplicitMode(work, finished);
    traceProcessed(work, held, outcome);
    doneCount += 1;
    state.polledCount -= 1;
    inPoll.push(acknowledgmentOf(held, outcome));
    if (isImplicit && state.polledCount === 0) for (const one of inPoll.splice(0)) finished.push(one);
  }
  if (isImplicit) state.processedInPoll = inPoll;
  const left = state.records.slice(doneCount);
  const renewed = left.filter(({ renewAtUs }) => renewAtUs <= nowUs).map((held) => acknowledgmentOf(held, 'renew'));
  if (isImplicit && renewed.length > 0) return failInImplicitMode(work, finished);
  if (doneCount + renewed.length === 0) return;
  state.records = left.map((held) =>
    held.renewAtUs <= nowUs ? { ...held, renewAtUs: renewalTimeUs(work, held.lockMs) } : held,
  );
  queueAcknowledgments(work, [...finished, ...renewed]);
}

/**
 * Returns how many of the held records from an index on poll() returns. It exceeds `max.poll.records` to finish a batch
 * (ShareCompletedFetch.fetchRecords).
 */
function pollSize({ records, settings }: ShareConsumerState, from: number): number {
  let end = Math.min(records.length, from + settings.maxPollRecords);
  while (records[end - 1]?.endsBatch === false) end += 1;
  return end - from;
}

function failInImplicitMode(work: ShareConsumerWork, finished: readonly Acknowledgment[]): void {
  queueAcknowledgments(work, finished);
  failShareConsumer(work, IMPLICIT_MODE_EXCEPTION);
}

function queueAcknowledgments({ state }: ShareConsumerWork, added: readonly Acknowledgment[]): void {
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

type Outcome = 'accept' | 'release' | 'reject';

/** Counts a record as processed or failed, and returns how the application wants to acknowledge it. */
function outcomeOf({ state, scope }: ShareConsumerWork, { record }: HeldRecord): Outcome {
  const { poisonValue, failEvery = 0, onFailure = 'release', console: printer } = state.config;
  const fails =
    (record.value ?? '').trimEnd() === poisonValue?.trimEnd() ||
    (failEvery > 0 && scaleDraw(scope.context.draw('processing'), failEvery) === 0);
  if (fails) state.failedCount++;
  else state.processedCount++;
  return fails ? onFailure : (printer?.acknowledge ?? 'accept');
}

function traceProcessed({ state, scope }: ShareConsumerWork, held: HeldRecord, outcome: Outcome): void {
  const { record, deliveryCount } = held;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'ShareRecordProcessed',
      ...deliveryTraceFields(state, held),
      offset: record.offset,
      value: record.value ?? '',
      deliveryCount,
      outcome,
      ...(state.config.console === undefined ? {} : { record }),
    },
  });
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
    const acquired = read.records.flatMap((record) => {
      const range = { firstOffset: record.offset, lastOffset: record.offset };
      const deliveryCount = data.acquiredRecords.find((one) => rangesOverlap(one, range))?.deliveryCount;
      return deliveryCount === undefined ? [] : [{ record, range, deliveryCount }];
    });
    for (const { record, range, deliveryCount } of acquired) {
      held.push({
        ...from,
        ...range,
        record: consumedRecord(record, batch),
        deliveryCount,
        endsBatch: record === acquired.at(-1)?.record,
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
