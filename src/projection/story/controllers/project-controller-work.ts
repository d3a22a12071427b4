import type { ControllerEvent, ReadStep } from '../../../engine/control-plane/zookeeper/controller/state.ts';
import { mapGet, mapValues } from '../../../engine/kernel/persistent-map.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import type { KafkaServerState } from '../../../engine/process/kafka-server-state.ts';
import { CONTROLLER_PATH } from '../../../engine/protocol/znodes.ts';
import { clusterImage, committedTree } from '../../../engine/world/cluster-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import { callProgressOf, kafkaServerOf, LIST_COUNT, loadProgressOf, runnerOn } from '../../quorum/controller-load.ts';
import type { ControllerTask, ControllerWorkView, Progress, TaskStep } from '../../quorum/ensemble-view.ts';
import type { EnsembleHistory } from './ensemble-history.ts';

type Trigger = ControllerTask['trigger'];

const TRIGGERS: Readonly<Partial<Record<ControllerEvent['type'], Trigger>>> = {
  BrokerChange: 'brokers',
  TopicChange: 'topics',
};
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
  if (server.controller.active === null)
    return { brokerId, epoch, status: server.phase.name === 'running' ? 'unaware' : 'orphaned', task: null };
  // The controller does not know how much there is to read until it has the list of topics.
  const znodeCount = image.liveBrokers.length + image.topics.length + image.partitions.length;
  return { brokerId, epoch, status: 'active', task: taskOf(server, { world, history, znodeCount }) };
}

function lastControllerOf({ runners }: World): number | null {
  const controllers = runners.flatMap((runner) => kafkaServerOf(runner)?.controller ?? []);
  const active = controllers.filter((controller) => controller.active !== null);
  return active.toSorted((a, b) => (a.active?.epoch ?? 0) - (b.active?.epoch ?? 0)).at(-1)?.config.brokerId ?? null;
}

interface TaskSources {
  readonly world: World;
  readonly history: EnsembleHistory;
  readonly znodeCount: number;
}

function taskOf(server: KafkaServerState, { world, history, znodeCount }: TaskSources): ControllerTask | null {
  const { current, queue, active, config } = server.controller;
  const step = current?.awaiting?.step.type;
  const load = loadProgressOf(server);
  const isReading = load !== null || (step !== undefined && READS.has(step));
  const isWriting = step !== undefined && (WRITES.has(step) || REREADS.has(step));
  const isElection = current?.event.type === 'Elect' && (isReading || isWriting);
  const running = isElection ? 'elected' : current === null ? undefined : TRIGGERS[current.event.type];
  const past = history.taskAt(brokerHost(config.brokerId), world.nowUs - 1, running);
  const trigger = running ?? past?.trigger;
  if (trigger === undefined) return null;
  const { sinceUs = 0, leaderCount = 0, writeCount = 0, hasSent = false } = past ?? {};
  const task = { trigger, sinceUs, leaderCount, write: 'pending', send: 'pending', progress: null } as const;
  if (running === undefined && queue.some(({ type }) => TRIGGERS[type] === trigger))
    return { ...task, read: 'pending' };
  if (running !== undefined && isReading)
    return { ...task, read: 'active', progress: load && withExpectedReads(load, step, znodeCount) };
  const hasUnsent = (active === null ? [] : mapValues(active.channels)).some(({ queue: requests }) =>
    requests.some(({ api }) => api === 'LeaderAndIsr'),
  );
  if (running !== undefined && isWriting) {
    const progress = WRITES.has(step) ? callProgressOf(server) : null;
    return { ...task, read: 'done', write: 'active', send: hasSent ? 'active' : 'pending', progress };
  }
  const ended = (hasWork: boolean): TaskStep => (hasWork ? 'done' : 'skipped');
  return { ...task, read: 'done', write: ended(writeCount > 0), send: hasUnsent ? 'active' : ended(hasSent) };
}

function withExpectedReads(load: Progress, step: ReadStep['type'] | undefined, znodeCount: number): Progress {
  return step === 'failoverStates' ? load : { ...load, total: Math.max(load.total, LIST_COUNT + znodeCount) };
}
