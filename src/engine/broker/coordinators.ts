import { unreachable } from '../kernel/assert.ts';
import { copyBroker, type BrokerState } from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { loadGroups, onGroupWritten, unloadGroups } from './group-coordinator/group-coordinator.ts';
import { removeDeletedTopicOffsets } from './group-coordinator/offset-removal.ts';
import {
  loadTransactions,
  onTransactionWritten,
  unloadTransactions,
} from './transaction-coordinator/transaction-coordinator.ts';
import type { CoordinatorEvent, CoordinatorPartition } from './state/inbox.ts';
import { GROUP_METADATA_TOPIC, type CoordinatorTopic, SHARE_STATE_TOPIC } from './metadata/internal-topics.ts';
import { beginLoading, finishLoading, resign } from './coordinators/partition-loading.ts';
import { changeShareState } from './coordinators/share-work.ts';
import { deleteOrphanedStates, loadShareStates, unloadShareStates } from './share-coordinator/state-log.ts';
import { onShareAppended, onSharePersisted } from './share-groups.ts';
import { onSharedReplicaChanged } from './share-leader/share-requests.ts';
import { loadShareGroups, unloadShareGroups } from './share-membership/share-heartbeat.ts';

const NO_EVENTS: readonly CoordinatorEvent[] = [];

/** Delivers the queued coordinator events in order, including any that are queued during delivery. */
export function dispatchCoordinatorEvents(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  while (next.coordinatorInbox.length > 0) {
    const pending = next.coordinatorInbox;
    const emptied = copyBroker(next);
    emptied.coordinatorInbox = NO_EVENTS;
    next = emptied;
    for (const each of pending) next = onCoordinatorEvent(next, each, scope);
  }
  return next;
}

function onCoordinatorEvent(state: BrokerState, pending: CoordinatorEvent, scope: BrokerScope): BrokerState {
  switch (pending.type) {
    case 'appended': {
      const { coordinator, write } = pending.write;
      if (coordinator === 'share')
        return changeShareState(state, scope, (work) => onShareAppended(work, write, pending.results));
      return coordinator === 'group'
        ? onGroupWritten(state, write, pending.results, scope)
        : onTransactionWritten(state, write, pending.results, scope);
    }
    case 'persisted':
      return changeShareState(state, scope, (work) => onSharePersisted(work, pending.purpose, pending.results));
    case 'replicaChanged':
      return changeShareState(state, scope, (work) => onSharedReplicaChanged(work, pending.key));
    case 'elected':
      return beginLoading(state, pending, scope);
    case 'resigned': {
      const resigned = resign(state, pending, scope);
      return resigned === null ? state : unload(resigned, pending, scope);
    }
    case 'partitionsDeleted':
      return changeShareState(removeDeletedTopicOffsets(state, pending.partitions, scope), scope, deleteOrphanedStates);
    default:
      return unreachable(pending);
  }
}

/** Finishes loading a coordinator partition and passes its records to the coordinator. */
export function onLoadingTimer(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const finished = finishLoading(state, key);
  return finished === null ? state : load(finished.state, finished.loaded, scope);
}

/** Loads the partition's stored batches into the coordinator for its topic. */
function load(state: BrokerState, loaded: CoordinatorPartition, scope: BrokerScope): BrokerState {
  const { topic, partition, coordinatorEpoch } = loaded;
  scope.effects.push({
    type: 'trace',
    event: { type: 'CoordinatorLoaded', brokerId: state.identity.brokerId, topic, partition, coordinatorEpoch },
  });
  if (topic === SHARE_STATE_TOPIC) return changeShareState(state, scope, (work) => loadShareStates(work, loaded));
  return topic === GROUP_METADATA_TOPIC
    ? changeShareState(loadGroups(state, loaded, scope), scope, (work) => loadShareGroups(work, loaded))
    : loadTransactions(state, loaded, scope);
}

/** Removes the partition's state from the coordinator for its topic. */
function unload(
  state: BrokerState,
  { topic, partition }: { readonly topic: CoordinatorTopic; readonly partition: number },
  scope: BrokerScope,
): BrokerState {
  scope.effects.push({
    type: 'trace',
    event: { type: 'CoordinatorResigned', brokerId: state.identity.brokerId, topic, partition },
  });
  if (topic === SHARE_STATE_TOPIC) return changeShareState(state, scope, (work) => unloadShareStates(work, partition));
  return topic === GROUP_METADATA_TOPIC
    ? changeShareState(unloadGroups(state, partition, scope), scope, (work) => unloadShareGroups(work, partition))
    : unloadTransactions(state, partition);
}
