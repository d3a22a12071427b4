import { mapGet } from '../../../kernel/persistent-map.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import {
  createAssignment,
  isBeingReassigned,
  originReplicas,
  reassignTo,
  sameAssignment,
  targetReplicas,
  type Assignment,
} from '../../../protocol/assignment.ts';
import {
  decodeLeaderAndIsr,
  decodeReassignment,
  encodeReassignment,
  encodeTopic,
  REASSIGNMENT_PATH,
  statePath,
  topicPath,
} from '../../../protocol/znodes.ts';
import type { ZkResult } from '../client/contract.ts';
import { markIneligible } from './deletion.ts';
import {
  allPartitions,
  awaitZooKeeper,
  enqueue,
  isBeingDeleted,
  isReplicaOnline,
  keyOf,
  partitionKey,
  partitionOf,
  partitionsOfTopic,
  putPartition,
  runFirst,
  type ActiveController,
  type ControlledPartition,
  type Work,
} from './state.ts';
import type { Outcome, ReadStep, Task } from './steps.ts';
import { znodeContentOf, guarded, read } from './zookeeper-calls.ts';

/**
 * Starts or continues a reassignment (KIP-455, KafkaController.onPartitionReassignment), in Kafka's three phases.
 *
 * U: write the full replica set, with the adding and removing replicas, to the topic's znode.
 *
 * A: bump the leader epoch and start the new replicas.
 *
 * B, once the target replicas are in sync: make one of them leader in a new epoch, remove the others from the ISR in
 * another, delete them, and write the final assignment.
 */
export function reassign(work: Work, { key, assignment }: Extract<Task, { type: 'reassign' }>): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  if (active === null || part === undefined) return;
  markIneligible(work, [part.topic]);
  if (sameAssignment(part, assignment)) return runFirst(work, [{ type: 'proceedReassignment', key }]);
  const unneeded = part.replicas.filter((id) => !assignment.replicas.includes(id));
  const { topic, partition } = part;
  const { replicas, adding, removing } = assignment;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ReassignmentStarted', topic, partition, replicas, adding, removing, controllerEpoch: active.epoch },
  });
  runFirst(work, [
    { type: 'writeAssignment', key, assignment },
    // These replicas belong only to the reassignment that this one replaces.
    ...stopRemoved(key, unneeded),
    { type: 'proceedReassignment', key },
  ]);
}

/**
 * Rewrites the topic's znode, which holds all its partitions. The in-memory assignment changes only after the write
 * succeeds.
 */
export function writeAssignment(work: Work, { key, assignment }: Extract<Task, { type: 'writeAssignment' }>): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  if (active === null || part === undefined) return;
  const partitions = partitionsOfTopic(active, part.topic).map((one): ControlledPartition =>
    keyOf(one) === key ? { ...one, ...assignment } : one,
  );
  const data = encodeTopic(mapGet(active.topics, part.topic) ?? '', partitions);
  awaitZooKeeper(work, [guarded(work, { op: 'setData', path: topicPath(part.topic), data, version: -1 })], {
    type: 'assignmentWritten',
    key,
    assignment,
  });
}

export function onAssignmentWritten(
  work: Work,
  step: Extract<ReadStep, { type: 'assignmentWritten' }>,
  results: readonly ZkResult[],
): void {
  if (results[0]?.ok === true) assignInMemory(work, step.key, step.assignment);
}

export function assignInMemory(work: Work, key: string, assignment: Assignment): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  const { replicas, adding, removing } = assignment;
  if (part !== undefined) putPartition(work, { ...part, replicas, adding, removing });
}

/** Returns the tasks that remove replicas from the ISR, stop them and delete them, without waiting for responses. */
function stopRemoved(key: string, brokers: readonly BrokerId[]): Task[] {
  if (brokers.length === 0) return [];
  const replicas = brokers.map((brokerId) => ({ key, brokerId }));
  const states = [
    'OfflineReplica',
    'ReplicaDeletionStarted',
    'ReplicaDeletionSuccessful',
    'NonExistentReplica',
  ] as const;
  return states.map((state) => ({ type: 'replicasTo', replicas, state }));
}

/** Reads the state znode to check whether all target replicas are in sync. */
export function proceedReassignment(work: Work, key: string): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  if (part === undefined) return;
  if (!isBeingReassigned(part)) return complete(work, part);
  // A leader that writes its own ISR does not contact the controller, so the znode needs a watch.
  const watches = work.state.config.features.isrWriter === 'leader';
  awaitZooKeeper(work, [read(statePath(part.topic, part.partition), watches)], { type: 'reassignmentState', key });
}

export function onReassignmentState(work: Work, key: string, results: readonly ZkResult[]): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  const stored = znodeContentOf(results[0]);
  const state = stored === null ? null : decodeLeaderAndIsr(stored.data);
  if (part === undefined) return;
  const completed = state !== null && targetReplicas(part).every((id) => state.isr.includes(id));
  if (completed) return complete(work, part);
  runFirst(work, [
    { type: 'changeStates', keys: [key], change: { type: 'raiseEpoch' } },
    { type: 'sendBatch' },
    ...part.adding.map(
      (brokerId) => ({ type: 'replicasTo', replicas: [{ key, brokerId }], state: 'NewReplica' }) as const,
    ),
  ]);
}

function complete(work: Work, part: ControlledPartition): void {
  const key = keyOf(part);
  const done = createAssignment(targetReplicas(part));
  runFirst(work, [
    { type: 'replicasTo', replicas: part.adding.map((brokerId) => ({ key, brokerId })), state: 'OnlineReplica' },
    { type: 'assignInMemory', key, assignment: done },
    { type: 'moveLeader', key },
    ...stopRemoved(key, part.removing),
    { type: 'writeAssignment', key, assignment: done },
    { type: 'trimZkReassignment', keys: [key] },
    { type: 'finishReassignment', key },
    { type: 'sendMetadata', brokers: 'all', than: [], partitions: [key] },
    { type: 'resumeDeletionOf', topics: [part.topic] },
  ]);
}

/** Bumps the leader epoch if the leader is online and stays in the replica set. Otherwise elects a new leader. */
export function moveLeader(work: Work, key: string): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  if (active === null || part === undefined || part.leaderAndIsr === null) return;
  const { leader } = part.leaderAndIsr;
  const stays = part.replicas.includes(leader) && isReplicaOnline(active, { key, brokerId: leader });
  runFirst(
    work,
    stays
      ? [{ type: 'changeStates', keys: [key], change: { type: 'raiseEpoch' } }, { type: 'sendBatch' }]
      : [{ type: 'partitionsOnline', keys: [key], strategy: 'reassign', allowUnclean: false }],
  );
}

export function finishReassignment(work: Work, key: string): void {
  const { active } = work.state;
  const part = active === null ? undefined : partitionOf(active, key);
  if (active === null || part === undefined) return;
  const { topic, partition, replicas } = part;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ReassignmentCompleted', topic, partition, replicas, controllerEpoch: active.epoch },
  });
}

/** Resumes the reassignments in progress (maybeResumeReassignments). */
export function resumeReassignments(
  work: Work,
  { except, brokers }: Extract<Task, { type: 'resumeReassignments' }>,
): void {
  const { active } = work.state;
  if (active === null) return;
  const parts = allPartitions(active).filter((part) => isBeingReassigned(part) && !except.includes(keyOf(part)));
  const wanted =
    brokers === null ? parts : parts.filter((part) => targetReplicas(part).some((id) => brokers.includes(id)));
  runFirst(
    work,
    wanted.map((part) => ({ type: 'reassign', key: keyOf(part), assignment: part })),
  );
}

/**
 * Completes the reassignments of these partitions whose target replicas are now in sync (maybeCompleteReassignment).
 */
export function completeReassignments(work: Work, keys: readonly string[]): void {
  const { active } = work.state;
  if (active === null) return;
  const done = keys.flatMap((key) => {
    const part = partitionOf(active, key);
    const isr = part?.leaderAndIsr?.isr ?? [];
    return part !== undefined && isBeingReassigned(part) && targetReplicas(part).every((id) => isr.includes(id))
      ? [part]
      : [];
  });
  runFirst(
    work,
    done.map((part) => ({ type: 'reassign', key: keyOf(part), assignment: part })),
  );
}

/** A reassignment request for one partition. A null target cancels the reassignment in progress. */
export interface ReassignmentRequest {
  readonly key: string;
  readonly target: readonly BrokerId[] | null;
}

/**
 * Returns tasks for the valid requests and errors for the others (maybeBuildReassignment,
 * maybeTriggerPartitionReassignment).
 */
export function planReassignments(
  active: ActiveController,
  requests: readonly ReassignmentRequest[],
): { readonly tasks: readonly Task[]; readonly refusals: readonly Outcome[] } {
  const tasks: Task[] = [];
  const refusals: Outcome[] = [];
  for (const { key, target } of requests) {
    const part = partitionOf(active, key);
    if (target === null && (part === undefined || !isBeingReassigned(part))) {
      refusals.push({
        key,
        error: 'NO_REASSIGNMENT_IN_PROGRESS',
        message: 'No partition reassignment is in progress.',
      });
    } else if (part === undefined || isBeingDeleted(active, part.topic)) {
      refusals.push({ key, error: 'UNKNOWN_TOPIC_OR_PARTITION', message: 'The partition does not exist.' });
    } else tasks.push({ type: 'reassign', key, assignment: reassignTo(part, target ?? originReplicas(part)) });
  }
  return { tasks, refusals };
}

/**
 * Reads `/admin/reassign_partitions`, which tools used before KIP-455. Each entry is removed once it completes or is
 * rejected.
 */
export function readZkReassignment(work: Work): void {
  awaitZooKeeper(work, [{ op: 'exists', path: REASSIGNMENT_PATH, watch: true }, read(REASSIGNMENT_PATH)], {
    type: 'zkReassignment',
  });
}

export function onZkReassignment(work: Work, results: readonly ZkResult[]): void {
  const { active } = work.state;
  const stored = znodeContentOf(results[1]);
  if (active === null) return;
  const requests =
    stored === null
      ? []
      : decodeReassignment(stored.data).map(({ topic, partition, replicas }) => ({
          key: partitionKey(topic, partition),
          target: replicas,
        }));
  const { tasks, refusals } = planReassignments(active, requests);
  runFirst(work, [
    ...tasks,
    ...(refusals.length > 0 ? [{ type: 'trimZkReassignment', keys: refusals.map((one) => one.key) } as const] : []),
  ]);
}

export function trimZkReassignment(work: Work, keys: readonly string[]): void {
  if (keys.length > 0) awaitZooKeeper(work, [read(REASSIGNMENT_PATH)], { type: 'zkReassignmentToTrim', keys });
}

export function onZkReassignmentToTrim(work: Work, keys: readonly string[], results: readonly ZkResult[]): void {
  const stored = znodeContentOf(results[0]);
  if (stored === null) return;
  const left = decodeReassignment(stored.data).filter(
    ({ topic, partition }) => !keys.includes(partitionKey(topic, partition)),
  );
  const write =
    left.length === 0
      ? guarded(work, { op: 'delete', path: REASSIGNMENT_PATH, version: -1 })
      : guarded(work, { op: 'setData', path: REASSIGNMENT_PATH, data: encodeReassignment(left), version: -1 });
  awaitZooKeeper(work, [write], { type: 'ignored' });
  // Read the path again to restore the watch.
  if (left.length === 0) enqueue(work, { type: 'ZkPartitionReassignment' });
}
