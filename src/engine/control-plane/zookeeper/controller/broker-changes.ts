import { mapDelete, mapSet, mapValues } from '../../../kernel/persistent-map.ts';
import { NO_EPOCH, type BrokerId } from '../../../kernel/units.ts';
import { BROKER_IDS_PATH, brokerPath, decodeBroker, type LiveBroker } from '../../../protocol/znodes.ts';
import { type ZkResult, childrenOf } from '../client/contract.ts';
import { closeChannel, openChannel } from './channels.ts';
import { addMetadata, partitionsWithLeaders, sendBatch } from './request-batch.ts';
import {
  awaitZooKeeper,
  partitionOf,
  registeredIds,
  replicasOn,
  runFirst,
  updateActive,
  updateCurrent,
  type Work,
} from './state.ts';
import type { Task } from './steps.ts';
import { znodeContentOf, watchChildren, read } from './zookeeper-calls.ts';

/** Reads and watches the list of registered brokers (processBrokerChange). */
export function readBrokerList(work: Work): void {
  awaitZooKeeper(work, [watchChildren(BROKER_IDS_PATH)], { type: 'brokerList' });
}

export function onBrokerList(work: Work, results: readonly ZkResult[]): void {
  const brokers = childrenOf(results[0]).map(Number);
  if (brokers.length === 0) return onBrokerData(work, [], []);
  awaitZooKeeper(
    work,
    brokers.map((id) => read(brokerPath(id))),
    { type: 'brokerData', brokers },
  );
}

/**
 * Decodes the broker registrations in `results`, which is ordered like `ids`. Before KIP-380, registrations have no
 * broker epoch.
 */
export function decodedBrokers(work: Work, ids: readonly BrokerId[], results: readonly ZkResult[]): LiveBroker[] {
  const { fencesBrokerEpochs } = work.state.config.features;
  return ids.flatMap((id, i) => {
    const stored = znodeContentOf(results[i]);
    const broker =
      stored === null ? null : decodeBroker(id, fencesBrokerEpochs ? Number(stored.stat.czxid) : NO_EPOCH, stored.data);
    return broker === null ? [] : [broker];
  });
}

/**
 * Handles new, bounced and dead brokers, in that order. A bounced broker (same id, higher epoch) is treated as a
 * failure followed by a startup.
 */
export function onBrokerData(work: Work, ids: readonly BrokerId[], results: readonly ZkResult[]): void {
  const { active } = work.state;
  if (active === null) return;
  const now = decodedBrokers(work, ids, results).sort((a, b) => a.id - b.id);
  const before = mapValues(active.brokers);
  const fresh = now.filter((one) => !before.some((old) => old.id === one.id));
  const bounced = now.filter((one) => before.some((old) => old.id === one.id && old.epoch < one.epoch));
  const gone = before
    .filter((old) => !now.some((one) => one.id === old.id))
    .map((old) => old.id)
    .sort((a, b) => a - b);
  runFirst(work, [
    ...brokerStartupTasks(fresh),
    ...brokerFailureTasks(bounced.map((one) => one.id)),
    ...brokerStartupTasks(bounced),
    ...brokerFailureTasks(gone),
  ]);
}

/**
 * Returns the tasks of onBrokerStartup: update all brokers' metadata, bring the replicas online, and resume
 * reassignments and deletions.
 */
function brokerStartupTasks(brokers: readonly LiveBroker[]): Task[] {
  if (brokers.length === 0) return [];
  const ids = brokers.map((one) => one.id);
  return [
    { type: 'brokersCame', brokers },
    { type: 'sendMetadata', brokers: 'all', than: ids, partitions: [] },
    { type: 'sendMetadata', brokers: ids, than: [], partitions: 'withLeaders' },
    { type: 'hostedTo', brokers: ids, state: 'OnlineReplica' },
    { type: 'triggerOnline', topic: null },
    { type: 'resumeReassignments', except: [], brokers: ids },
    { type: 'resumeDeletionOn', brokers: ids },
  ];
}

/**
 * Returns the tasks of onBrokerFailure: elect new leaders, take the replicas offline, and halt the deletions that need
 * them.
 */
function brokerFailureTasks(brokers: readonly BrokerId[]): Task[] {
  if (brokers.length === 0) return [];
  return [
    { type: 'brokersGone', brokers },
    { type: 'offlineLeaders' },
    { type: 'triggerOnline', topic: null },
    { type: 'hostedTo', brokers, state: 'OfflineReplica' },
    { type: 'failDeletionOn', brokers },
    { type: 'metadataUnlessSent', brokers },
  ];
}

/** Removes dead brokers from the in-memory live set, before any write or request. */
export function removeBrokers(work: Work, brokers: readonly BrokerId[]): void {
  const { active } = work.state;
  if (active === null) return;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'BrokerFailureHandled', brokerIds: brokers, controllerEpoch: active.epoch },
  });
  let { brokers: left, offlineDirReplicas } = active;
  for (const id of brokers) {
    left = mapDelete(left, String(id));
    offlineDirReplicas = mapDelete(offlineDirReplicas, String(id));
  }
  updateActive(work, {
    brokers: left,
    offlineDirReplicas,
    shuttingDown: active.shuttingDown.filter((id) => !brokers.includes(id)),
  });
  for (const id of brokers) closeChannel(work, id);
  updateCurrent(work, { elected: 0 });
}

export function addBrokers(work: Work, added: readonly LiveBroker[]): void {
  const { active } = work.state;
  if (active === null) return;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'BrokerStartupHandled', brokerIds: added.map((one) => one.id), controllerEpoch: active.epoch },
  });
  let { brokers, offlineDirReplicas } = active;
  for (const broker of added) {
    brokers = mapSet(brokers, String(broker.id), broker);
    offlineDirReplicas = mapDelete(offlineDirReplicas, String(broker.id));
  }
  updateActive(work, { brokers, offlineDirReplicas });
  for (const broker of added) openChannel(work, broker.id);
}

export function sendMetadata(work: Work, task: Extract<Task, { type: 'sendMetadata' }>): void {
  const { active } = work.state;
  if (active === null) return;
  const brokers = task.brokers === 'all' ? registeredIds(active).filter((id) => !task.than.includes(id)) : task.brokers;
  const parts =
    task.partitions === 'withLeaders'
      ? partitionsWithLeaders(active)
      : task.partitions.flatMap((key) => partitionOf(active, key) ?? []);
  addMetadata(work, brokers, parts);
  sendBatch(work);
}

/**
 * Sends UpdateMetadata with the live brokers if the failure caused no other request, because the dead brokers hosted
 * nothing and no leader was elected.
 */
export function sendMetadataIfNoneSent(work: Work, brokers: readonly BrokerId[]): void {
  const { active, current } = work.state;
  if (active === null || (current?.elected ?? 0) > 0) return;
  const hosted = replicasOn(active, brokers).some(
    (replica) => !active.deleting.includes(partitionOf(active, replica.key)?.topic ?? ''),
  );
  if (!hosted) sendMetadata(work, { type: 'sendMetadata', brokers: 'all', than: [], partitions: [] });
}
