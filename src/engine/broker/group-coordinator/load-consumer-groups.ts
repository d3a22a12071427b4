import type { Codecs } from '../../kernel/codecs.ts';
import { mapDelete, mapKeys, mapSet, mapValues } from '../../kernel/persistent-map.ts';
import type { PartitionId } from '../../kernel/units.ts';
import { isControlBatch, readRecords } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { cancelGroupTimer, setGroupTimer } from './group-work.ts';
import { newConsumerGroup, type ConsumerGroup } from '../groups/consumer-group.ts';
import { applyChange, readChange } from './consumer-group-changes.ts';
import { withConsumerGroups } from './consumer-group-work.ts';

/** Rebuilds the KIP-848 groups in a `__consumer_offsets` partition by replaying their changes. */
export function readConsumerGroups(
  batches: readonly Uint8Array[],
  at: { readonly partition: PartitionId; readonly codecs: Codecs },
): readonly ConsumerGroup[] {
  const groups = new Map<string, ConsumerGroup>();
  for (const batch of batches) {
    if (isControlBatch(batch)) continue;
    const read = readRecords(batch, at.codecs);
    if (!read.ok) break;
    for (const { key, value } of read.records) {
      const decoded = key === null ? null : readChange(key, value);
      if (decoded === null) continue;
      const group = { ...(groups.get(decoded.groupId) ?? newConsumerGroup(decoded.groupId, at.partition)) };
      applyChange(group, decoded.change);
      groups.set(decoded.groupId, group);
    }
  }
  // A deleted group has only tombstones, which reset its epoch.
  return [...groups.values()].filter((group) => group.groupEpoch > 0);
}

export function loadConsumerGroups(
  state: BrokerState,
  groups: readonly ConsumerGroup[],
  scope: BrokerScope,
): BrokerState {
  if (groups.length === 0) return state;
  let { consumerGroups } = state.groupCoordinator;
  for (const group of groups) {
    consumerGroups = mapSet(consumerGroups, group.groupId, group);
    for (const { memberId, state: memberState, rebalanceTimeoutMs } of mapValues(group.members)) {
      setGroupTimer(
        scope,
        { timer: 'consumerSession', groupId: group.groupId, memberId },
        state.config.groups.consumerSessionTimeoutMs,
      );
      if (memberState === 'UNREVOKED_PARTITIONS')
        setGroupTimer(scope, { timer: 'consumerRebalance', groupId: group.groupId, memberId }, rebalanceTimeoutMs);
    }
  }
  return withConsumerGroups(state, consumerGroups);
}

export function unloadConsumerGroups(state: BrokerState, partition: PartitionId, scope: BrokerScope): BrokerState {
  let { consumerGroups } = state.groupCoordinator;
  for (const { groupId, members, partition: own } of mapValues(consumerGroups)) {
    if (own !== partition) continue;
    consumerGroups = mapDelete(consumerGroups, groupId);
    for (const memberId of mapKeys(members))
      for (const timer of ['consumerSession', 'consumerRebalance'] as const)
        cancelGroupTimer(scope, { timer, groupId, memberId });
  }
  return consumerGroups === state.groupCoordinator.consumerGroups ? state : withConsumerGroups(state, consumerGroups);
}
