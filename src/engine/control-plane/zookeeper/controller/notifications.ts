import { mapDelete, mapGet, mapSet } from '../../../kernel/persistent-map.ts';
import { compareStrings } from '../../../kernel/order.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { isBeingReassigned } from '../../../protocol/assignment.ts';
import {
  decodeLeaderAndIsr,
  decodeLogDirEvent,
  decodePartitions,
  ISR_CHANGES_PATH,
  LOG_DIR_EVENTS_PATH,
  statePath,
} from '../../../protocol/znodes.ts';
import { type ZkResult, childrenOf } from '../client/contract.ts';
import { traceIsr } from './state-writes.ts';
import {
  awaitZooKeeper,
  isRegistered,
  partitionKey,
  partitionOf,
  putPartition,
  runFirst,
  splitKey,
  updateActive,
  type Work,
} from './state.ts';
import type { ReadStep } from './steps.ts';
import { znodeContentOf, watchChildren, read } from './zookeeper-calls.ts';

/**
 * Handles the notifications that brokers write as sequential znodes: log dir failures and, before KIP-497, ISR changes.
 */

/** Reads the log dir failure notifications, each of which names a broker (processLogDirEventNotification). */
export function readLogDirEvents(work: Work): void {
  awaitZooKeeper(work, [watchChildren(LOG_DIR_EVENTS_PATH)], { type: 'logDirEvents' });
}

export function onLogDirEvents(work: Work, results: readonly ZkResult[]): void {
  const paths = childrenOf(results[0]).map((name) => `${LOG_DIR_EVENTS_PATH}/${name}`);
  if (paths.length === 0) return;
  awaitZooKeeper(
    work,
    paths.map((path) => read(path)),
    { type: 'logDirEventData', paths },
  );
}

/**
 * Sends the brokers LeaderAndIsr for all their replicas (onBrokerLogDirFailure). A KAFKA_STORAGE_ERROR in the response
 * identifies an offline replica.
 */
export function onLogDirEventData(work: Work, paths: readonly string[], results: readonly ZkResult[]): void {
  const { active } = work.state;
  if (active === null) return;
  const named = new Set(results.flatMap((result) => decodeLogDirEvent(znodeContentOf(result)?.data ?? '') ?? []));
  const brokers = [...named].filter((id) => isRegistered(active, id)).sort((a, b) => a - b);
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'LogDirFailureHandled', brokerIds: brokers, controllerEpoch: active.epoch },
  });
  runFirst(work, [
    { type: 'hostedTo', brokers, state: 'OnlineReplica' },
    { type: 'deleteZnodes', paths },
  ]);
}

/**
 * Records the replicas on failed log dirs (processLeaderAndIsrResponseReceived). Partitions led by newly offline
 * replicas get new leaders, and then those replicas leave their ISRs (onReplicasBecomeOffline).
 */
export function onLeaderAndIsrResponse(
  work: Work,
  {
    brokerId,
    offline,
    online,
  }: { readonly brokerId: BrokerId; readonly offline: readonly string[]; readonly online: readonly string[] },
): void {
  const { active } = work.state;
  if (active === null) return;
  const before = mapGet(active.offlineDirReplicas, String(brokerId)) ?? [];
  const fresh = offline.filter((key) => !before.includes(key));
  const now = [...before.filter((key) => !online.includes(key)), ...fresh].sort(compareStrings);
  const id = String(brokerId);
  updateActive(work, {
    offlineDirReplicas:
      now.length === 0 ? mapDelete(active.offlineDirReplicas, id) : mapSet(active.offlineDirReplicas, id, now),
  });
  if (fresh.length === 0) return;
  const replicas = fresh.map((key) => ({ key, brokerId }));
  const retained = replicas.filter(({ key }) => !active.deleting.includes(splitKey(key).topic));
  runFirst(work, [
    { type: 'offlineLeaders' },
    { type: 'triggerOnline', topic: null },
    { type: 'replicasTo', replicas: retained, state: 'OfflineReplica' },
    { type: 'failDeletion', replicas },
  ]);
}

/**
 * Rereads the partition states named in ISR change notifications and sends them to all brokers
 * (processIsrChangeNotification).
 */
export function readIsrChanges(work: Work): void {
  awaitZooKeeper(work, [watchChildren(ISR_CHANGES_PATH)], { type: 'isrChanges' });
}

export function onIsrChanges(work: Work, results: readonly ZkResult[]): void {
  const paths = childrenOf(results[0]).map((name) => `${ISR_CHANGES_PATH}/${name}`);
  if (paths.length === 0) return;
  awaitZooKeeper(
    work,
    paths.map((path) => read(path)),
    { type: 'isrChangeData', paths },
  );
}

export function onIsrChangeData(work: Work, paths: readonly string[], results: readonly ZkResult[]): void {
  const { active } = work.state;
  if (active === null) return;
  const named = results.flatMap((result) =>
    decodePartitions(znodeContentOf(result)?.data ?? '').map(({ topic, partition }) => partitionKey(topic, partition)),
  );
  const keys = [...new Set(named)].filter((key) => partitionOf(active, key) !== undefined);
  if (keys.length === 0) return runFirst(work, [{ type: 'deleteZnodes', paths }]);
  awaitZooKeeper(
    work,
    keys.map((key) => read(statePath(splitKey(key).topic, splitKey(key).partition))),
    { type: 'isrChangeStates', keys, paths },
  );
}

/**
 * Rereads the watched state of a partition that is being reassigned, because the target replicas may now be in sync.
 */
export function readWatchedState(work: Work, key: string): void {
  const part = work.state.active === null ? undefined : partitionOf(work.state.active, key);
  if (part === undefined || !isBeingReassigned(part)) return;
  const { topic, partition } = part;
  awaitZooKeeper(work, [read(statePath(topic, partition), true)], { type: 'isrChangeStates', keys: [key], paths: [] });
}

export function onIsrChangeStates(
  work: Work,
  step: Extract<ReadStep, { type: 'isrChangeStates' }>,
  results: readonly ZkResult[],
): void {
  step.keys.forEach((key, i) => {
    const { active } = work.state;
    const part = active === null ? undefined : partitionOf(active, key);
    const stored = znodeContentOf(results[i]);
    const state = stored === null ? null : decodeLeaderAndIsr(stored.data);
    if (part === undefined || stored === null || state === null) return;
    const fresh = { ...part, leaderAndIsr: state, version: stored.stat.version };
    putPartition(work, fresh);
    const previousIsr = part.leaderAndIsr?.isr ?? [];
    if (state.isr.join() !== previousIsr.join()) traceIsr(work, { part: fresh, previousIsr, by: 'leader' });
  });
  runFirst(work, [
    ...(step.paths.length > 0
      ? [{ type: 'sendMetadata', brokers: 'all', than: [], partitions: step.keys } as const]
      : []),
    { type: 'completeReassignments', keys: step.keys },
    { type: 'deleteZnodes', paths: step.paths },
  ]);
}
