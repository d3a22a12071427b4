import type { ReadStep } from '../../../engine/control-plane/zookeeper/controller/state.ts';
import { mapGet, mapValues } from '../../../engine/kernel/persistent-map.ts';
import type { BrokerId } from '../../../engine/kernel/units.ts';
import type { ClusterImage } from '../../../engine/metadata/cluster-image.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { KafkaServerState } from '../../../engine/process/kafka-server-state.ts';
import { CONTROLLER_PATH } from '../../../engine/protocol/znodes.ts';
import { clusterImage, committedTree } from '../../../engine/world/cluster-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import {
  callProgressOf,
  kafkaServerOf,
  LIST_COUNT,
  loadProgressOf,
  runnerOn,
  triggerOf,
  TRIGGERS,
} from '../../quorum/controller-load.ts';
import type { ControllerTask, ControllerWorkView, Progress, TaskStep } from '../../quorum/ensemble-view.ts';
import type { EnsembleHistory, TaskHistory } from './ensemble-history.ts';

const READS: ReadonlySet<ReadStep['type']> = new Set(['brokerList', 'brokerData', 'topicList', 'topicData']);
const WRITES: ReadonlySet<ReadStep['type']> = new Set(['statesWritten', 'statesCreated']);
/** The controller reads a partition's state again just before it writes the new one. */
const REREADS: ReadonlySet<ReadStep['type']> = new Set(['statesRead', 'createdBefore']);

/** Returns the controller, or null if `/controller` does not exist. */
export function projectControllerWork(world: World, history: EnsembleHistory): ControllerWorkView | null {
  const tree = committedTree(world);
  const image = clusterImage(world);
  // While no ZooKeeper server runs, the last controller keeps its role.
  const brokerId = tree === null ? lastControllerOf(world) : image.controller;
  if (brokerId === null) return null;
  const runner = runnerOn(world, brokerHost(brokerId));
  const server = runner === undefined ? null : kafkaServerOf(runner);
  const owner = tree === null ? server?.session.sessionId : mapGet(tree.nodes, CONTROLLER_PATH)?.ephemeralOwner;
  const epoch = tree === null ? (server?.controller.active?.epoch ?? 0) : image.controllerEpoch;
  if (server === null || server.session.sessionId !== owner) return { brokerId, epoch, status: 'orphaned', task: null };
  if (server.controller.active !== null)
    return { brokerId, epoch, status: 'active', task: taskOf(server, image, history) };
  const isStopping = server.phase.name === 'stopping' || server.phase.name === 'closing';
  return { brokerId, epoch, status: isStopping ? 'orphaned' : 'unaware', task: null };
}

function lastControllerOf({ runners }: World): number | null {
  const controllers = runners.flatMap((runner) => kafkaServerOf(runner)?.controller ?? []);
  const active = controllers.filter((controller) => controller.active !== null);
  return active.toSorted((a, b) => (a.active?.epoch ?? 0) - (b.active?.epoch ?? 0)).at(-1)?.config.brokerId ?? null;
}

function taskOf(server: KafkaServerState, image: ClusterImage, history: EnsembleHistory): ControllerTask | null {
  const { current, queue, active, config } = server.controller;
  const running = triggerOf(server.controller);
  const queued = queue.map(({ type }) => TRIGGERS[type]).find((one) => one === 'brokers' || one === 'topics');
  const step = current?.awaiting?.step.type;
  const latest = history.tasks.get(brokerHost(config.brokerId));
  const past = running === null || (running === latest?.trigger && !latest.isOver) ? latest : undefined;
  const load = loadProgressOf(server, past?.dataReadCount);
  const trigger = running ?? queued ?? past?.trigger;
  if (trigger === undefined) return null;
  const begun = { trigger, sinceUs: 0, leaderCount: 0, write: 'pending', send: 'pending', progress: null } as const;
  if (running === null && queued !== undefined) return { ...begun, read: 'pending' };
  const { sinceUs = 0, leaderCount = 0, writeCount = 0 } = past ?? {};
  if (running !== null && (load !== null || (step !== undefined && READS.has(step))))
    return { ...begun, sinceUs, read: 'active', progress: load && withExpectedReads(load, step, image) };
  const task = { ...begun, sinceUs, leaderCount, read: 'done' } as const;
  const hasSent = past !== undefined && (past.hasSent || isSentToItself(past, config.brokerId, image));
  const hasUnsent = (active === null ? [] : mapValues(active.channels)).some(({ queue: requests }) =>
    requests.some(({ api }) => api === 'LeaderAndIsr'),
  );
  if (running !== null && step !== undefined && (WRITES.has(step) || REREADS.has(step))) {
    const progress = WRITES.has(step) ? callProgressOf(server) : null;
    return { ...task, write: 'active', send: hasUnsent ? 'active' : 'pending', progress };
  }
  if (past === undefined) return running === null ? null : task;
  const ended = (hasWork: boolean): TaskStep => (hasWork ? 'done' : 'skipped');
  return { ...task, write: ended(writeCount > 0), send: hasUnsent ? 'active' : ended(hasSent) };
}

/** A request to the controller's own broker crosses no link, so the story has no message for it. */
function isSentToItself({ trigger, failedIds }: TaskHistory, ownId: BrokerId, { partitions }: ClusterImage): boolean {
  return partitions.some(
    ({ replicas }) =>
      replicas.includes(ownId) && (trigger === 'elected' || replicas.some((id) => failedIds.includes(id))),
  );
}

/** The controller does not know how much there is to read until it has each topic's list of partitions. */
function withExpectedReads(load: Progress, step: ReadStep['type'] | undefined, image: ClusterImage): Progress {
  const znodeCount = image.liveBrokers.length + image.topics.length + image.partitions.length;
  return step === 'failoverStates' ? load : { ...load, total: Math.max(load.total, LIST_COUNT + znodeCount) };
}
