import { unreachable } from '../kernel/assert.ts';
import { copyBroker, type BrokerState } from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { loadGroups, onGroupWritten, unloadGroups } from './group-coordinator/group-coordinator.ts';
import { forgetDeletedTopics } from './group-coordinator/offset-removal.ts';
import {
  loadTransactions,
  onTransactionWritten,
  unloadTransactions,
} from './transaction-coordinator/transaction-coordinator.ts';
import type { CoordinatorNews, CoordinatorPartition } from './state/inbox.ts';
import { GROUP_METADATA_TOPIC, type CoordinatorTopic } from './metadata/internal-topics.ts';
import { beginLoading, finishLoading, resign } from './coordinators/partition-loading.ts';

const NO_NEWS: readonly CoordinatorNews[] = [];

/** Delivers the queued coordinator events in order, including any that are queued during delivery. */
export function tellCoordinators(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  while (next.coordinatorInbox.length > 0) {
    const news = next.coordinatorInbox;
    const emptied = copyBroker(next);
    emptied.coordinatorInbox = NO_NEWS;
    next = emptied;
    for (const each of news) next = onNews(next, each, scope);
  }
  return next;
}

function onNews(state: BrokerState, news: CoordinatorNews, scope: BrokerScope): BrokerState {
  switch (news.type) {
    case 'appended':
      return news.write.coordinator === 'group'
        ? onGroupWritten(state, news.write.write, news.results, scope)
        : onTransactionWritten(state, news.write.write, news.results, scope);
    case 'elected':
      return beginLoading(state, news, scope);
    case 'resigned': {
      const resigned = resign(state, news, scope);
      return resigned === null ? state : unload(resigned, news, scope);
    }
    case 'partitionsDeleted':
      return forgetDeletedTopics(state, news.partitions, scope);
    default:
      return unreachable(news);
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
  return topic === GROUP_METADATA_TOPIC ? loadGroups(state, loaded, scope) : loadTransactions(state, loaded, scope);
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
  return topic === GROUP_METADATA_TOPIC ? unloadGroups(state, partition, scope) : unloadTransactions(state, partition);
}
