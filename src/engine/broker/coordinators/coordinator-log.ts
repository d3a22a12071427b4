import type { PartitionId } from '../../kernel/units.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { appendRecords } from '../requests/produce.ts';
import type { CoordinatorWrite } from '../state/inbox.ts';

export interface CoordinatorAppend {
  readonly entries: readonly { readonly topic: string; readonly partition: PartitionId; readonly batch: Uint8Array }[];
  /** How long replication may take before the write counts as timed out; the records stay in the log all the same. */
  readonly timeoutMs: number;
  readonly write: CoordinatorWrite;
}

/**
 * ReplicaManager.appendRecords with AppendOrigin.COORDINATOR and acks=all. What became of it comes back as `appended` in the coordinators' inbox, with `write` as it
 * was given here: in this step when there is nothing to wait for, else when the high watermark has passed the records, when an error ends the wait, or with
 * REQUEST_TIMED_OUT.
 */
export function appendAsCoordinator(state: BrokerState, append: CoordinatorAppend, scope: BrokerScope): BrokerState {
  const topicData = append.entries.map(({ topic, partition, batch }) => ({
    name: topic,
    partitionData: [{ index: partition, records: [batch] }],
  }));
  return appendRecords(
    state,
    { requester: { kind: 'coordinator', write: append.write }, acks: -1, timeoutMs: append.timeoutMs, topicData },
    scope,
  );
}

/** The same with acks=0: nobody hears of it. */
export function appendWithoutAcks(
  state: BrokerState,
  entry: CoordinatorAppend['entries'][number],
  scope: BrokerScope,
): BrokerState {
  const topicData = [{ name: entry.topic, partitionData: [{ index: entry.partition, records: [entry.batch] }] }];
  return appendRecords(
    state,
    { requester: { kind: 'coordinator', write: null }, acks: 0, timeoutMs: 0, topicData },
    scope,
  );
}
