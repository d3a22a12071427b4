import type { PartitionId } from '../../kernel/units.ts';
import { getPartition, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendRecords, respondOrDelay } from '../requests/produce.ts';
import type { CoordinatorWrite } from '../state/inbox.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { produceResult } from '../responses/produce-response.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { TopicPartition } from '../../kernel/partition-name.ts';

export interface CoordinatorAppend {
  readonly entries: readonly { readonly topic: string; readonly partition: PartitionId; readonly batch: Uint8Array }[];
  /** The replication timeout. The records stay in the log even if the write times out. */
  readonly timeoutMs: number;
  readonly write: CoordinatorWrite;
}

/**
 * Appends records with acks=all (ReplicaManager.appendRecords with AppendOrigin.COORDINATOR). The result is queued for
 * the coordinators as an `appended` event with the same `write`. That happens in this step if there is nothing to wait
 * for, and otherwise when the high watermark passes the records, an error occurs or the write times out.
 */
export function appendAsCoordinator(state: BrokerState, append: CoordinatorAppend, scope: BrokerScope): BrokerState {
  const topicData = append.entries.map(({ topic, partition, batch }) => ({
    name: topic,
    topicId: ZERO_UUID,
    partitionData: [{ index: partition, records: [batch] }],
  }));
  return appendRecords(
    state,
    { requester: { kind: 'coordinator', write: append.write }, acks: -1, timeoutMs: append.timeoutMs, topicData },
    scope,
  );
}

/**
 * Waits until a partition's log is committed as far as it is written, and reports that like an append
 * (CoordinatorRuntime.waitForPendingWrites). Returns null if there is nothing to wait for.
 */
export function waitForPendingWrites(
  state: BrokerState,
  { topic, partition, timeoutMs, write }: TopicPartition & Omit<CoordinatorAppend, 'entries'>,
  scope: BrokerScope,
): BrokerState | null {
  const key = partitionKey(topic, partition);
  const log = getPartition(state, key)?.log;
  if (log === undefined || log.highWatermark >= log.logEndOffset) return null;
  const requiredOffset = log.logEndOffset;
  const response = produceResult(partition, { errorCode: errorCode('REQUEST_TIMED_OUT'), baseOffset: requiredOffset });
  const status = { key, topic, topicId: ZERO_UUID, partition, requiredOffset, acksPending: true, response };
  return respondOrDelay(state, { requester: { kind: 'coordinator', write }, acks: -1, timeoutMs }, [status], scope);
}

/** Appends coordinator records with acks=0, so no result is reported. */
export function appendWithoutAcks(
  state: BrokerState,
  entry: CoordinatorAppend['entries'][number],
  scope: BrokerScope,
): BrokerState {
  const topicData = [
    { name: entry.topic, topicId: ZERO_UUID, partitionData: [{ index: entry.partition, records: [entry.batch] }] },
  ];
  return appendRecords(
    state,
    { requester: { kind: 'coordinator', write: null }, acks: 0, timeoutMs: 0, topicData },
    scope,
  );
}
