import { mapGet } from '../../../kernel/persistent-map.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import { allocateProducerIdsResponse } from '../../../protocol/generated/allocate-producer-ids-response.ts';
import type { RequestFrame } from '../../../protocol/wire.ts';
import { decodeProducerIdBlock, encodeProducerIdBlock, PRODUCER_ID_BLOCK_PATH } from '../../../protocol/znodes.ts';
import type { ZkResult } from '../client/contract.ts';
import { awaitZooKeeper, type ReadStep, type Work } from './state.ts';

/** ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE. */
const BLOCK_SIZE = 1000;

/** Allocates the next block of producer ids to a registered broker (KafkaController.processAllocateProducerIds). */
export function allocateProducerIds(
  work: Work,
  requestId: number,
  frame: Extract<RequestFrame, { api: 'AllocateProducerIds' }>,
): void {
  const { brokerId, brokerEpoch } = frame.body;
  const broker = work.state.active === null ? undefined : mapGet(work.state.active.brokers, String(brokerId));
  if (broker === undefined) return respondWithError(work, requestId, 'BROKER_ID_NOT_REGISTERED');
  if (broker.epoch !== brokerEpoch) return respondWithError(work, requestId, 'STALE_BROKER_EPOCH');
  readBlock(work, { requestId, brokerId, written: null });
}

function respondWithError(work: Work, requestId: number, error: ErrorName): void {
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'AllocateProducerIds',
    body: allocateProducerIdsResponse({ errorCode: errorCode(error), producerIdStart: -1, producerIdLen: 0 }),
  });
}

interface Allocation {
  readonly requestId: number;
  readonly brokerId: BrokerId;
  /** The first id of a block whose write may or may not have succeeded. */
  readonly written: number | null;
}

function readBlock(work: Work, allocation: Allocation): void {
  awaitZooKeeper(work, [{ op: 'getData', path: PRODUCER_ID_BLOCK_PATH, watch: false }], {
    type: 'readProducerIds',
    ...allocation,
  });
}

/**
 * Writes the block that follows the stored one. A write that succeeded before a connection loss is recognized by its
 * content.
 */
export function onProducerIdsRead(
  work: Work,
  step: Extract<ReadStep, { type: 'readProducerIds' }>,
  results: readonly ZkResult[],
): void {
  const { requestId, brokerId, written } = step;
  const result = results[0];
  if (result?.ok !== true || result.op !== 'getData') return respondWithError(work, requestId, 'UNKNOWN_SERVER_ERROR');
  const last = decodeProducerIdBlock(result.data);
  if (last !== null && last.brokerId === brokerId && last.firstId === written) return respond(work, requestId, written);
  const firstId = last === null ? 0 : last.lastId + 1;
  const data = encodeProducerIdBlock({ brokerId, firstId, lastId: firstId + BLOCK_SIZE - 1 });
  awaitZooKeeper(work, [{ op: 'setData', path: PRODUCER_ID_BLOCK_PATH, data, version: result.stat.version }], {
    type: 'writeProducerIds',
    requestId,
    brokerId,
    written: firstId,
  });
}

export function onProducerIdsWritten(
  work: Work,
  step: Extract<ReadStep, { type: 'writeProducerIds' }>,
  results: readonly ZkResult[],
): void {
  if (results[0]?.ok === true) respond(work, step.requestId, step.written);
  else readBlock(work, step);
}

function respond(work: Work, requestId: number, producerIdStart: number): void {
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'AllocateProducerIds',
    body: allocateProducerIdsResponse({ producerIdStart, producerIdLen: BLOCK_SIZE }),
  });
}
