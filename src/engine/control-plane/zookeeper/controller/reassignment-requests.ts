import { errorCode } from '../../../protocol/errors.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { createAssignment, isBeingReassigned, reassignTo } from '../../../protocol/assignment.ts';
import {
  alterPartitionReassignmentsResponse,
  alterPartitionReassignmentsResponseReassignablePartitionResponse,
  alterPartitionReassignmentsResponseReassignableTopicResponse,
} from '../../../protocol/generated/alter-partition-reassignments-response.ts';
import {
  listPartitionReassignmentsResponse,
  listPartitionReassignmentsResponseOngoingPartitionReassignment,
  listPartitionReassignmentsResponseOngoingTopicReassignment,
} from '../../../protocol/generated/list-partition-reassignments-response.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import { planReassignments, type ReassignmentRequest } from './reassignment.ts';
import {
  allPartitions,
  isLive,
  keyOf,
  partitionKey,
  partitionOf,
  registeredIds,
  runFirst,
  splitKey,
  type ActiveController,
  type ControlledPartition,
  type Work,
} from './state.ts';
import type { Outcome } from './steps.ts';

/**
 * Handles AlterPartitionReassignments (processApiPartitionReassignment). It responds once the reassignments have
 * started, not when they complete.
 */
export function beginReassignments(
  work: Work,
  requestId: number,
  frame: RequestFrameOf<'AlterPartitionReassignments'>,
): void {
  const { active } = work.state;
  if (active === null) return;
  const requests = frame.body.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, replicas }): ReassignmentRequest => ({
      key: partitionKey(name, partitionIndex),
      target: replicas,
    })),
  );
  const invalid = requests.flatMap((wish) =>
    wish.target === null ? [] : (validateReplicas(active, wish.key, wish.target) ?? []),
  );
  const { tasks, refusals } = planReassignments(
    active,
    requests.filter((wish) => !invalid.some((one) => one.key === wish.key)),
  );
  const refused = [...invalid, ...refusals];
  const outcomes = requests.map(
    ({ key }): Outcome => refused.find((one) => one.key === key) ?? { key, error: 'NONE', message: null },
  );
  const granted = tasks.flatMap((task) => (task.type === 'reassign' ? [task.key] : []));
  runFirst(work, [
    // The request supersedes entries for the same partitions in `/admin/reassign_partitions`.
    ...(granted.length > 0 ? [{ type: 'trimZkReassignment', keys: granted } as const] : []),
    ...tasks,
    { type: 'answerReassignments', requestId, outcomes },
  ]);
}

/** Validates a target replica list (validateReplicas). The messages match Kafka's, including Scala's list format. */
function validateReplicas(active: ActiveController, key: string, replicas: readonly BrokerId[]): Outcome | null {
  const refuse = (message: string): Outcome => ({ key, error: 'INVALID_REPLICA_ASSIGNMENT', message });
  if (replicas.length === 0) return refuse('Empty replica list specified in partition reassignment.');
  if (new Set(replicas).size !== replicas.length)
    return refuse(`Duplicate replica ids in partition reassignment replica list: ${scalaBuffer(replicas)}`);
  if (replicas.some((id) => id < 0)) return refuse(`Invalid broker id in replica list: ${scalaBuffer(replicas)}`);
  const { adding } = reassignTo(partitionOf(active, key) ?? createAssignment([]), replicas);
  if (adding.every((id) => isLive(active, id))) return null;
  const live = registeredIds(active).filter((id) => isLive(active, id));
  return refuse(
    `Replica assignment has brokers that are not alive. Replica list: ${scalaBuffer(adding)}, live broker list: Set(${live.join(', ')})`,
  );
}

function scalaBuffer(ids: readonly BrokerId[]): string {
  return `ArrayBuffer(${ids.join(', ')})`;
}

export function respondToReassignments(work: Work, requestId: number, outcomes: readonly Outcome[]): void {
  const topics = new Map<
    string,
    ReturnType<typeof alterPartitionReassignmentsResponseReassignablePartitionResponse>[]
  >();
  for (const { key, error, message } of outcomes) {
    const { topic, partition } = splitKey(key);
    const response = alterPartitionReassignmentsResponseReassignablePartitionResponse({
      partitionIndex: partition,
      errorCode: errorCode(error),
      errorMessage: message,
    });
    topics.set(topic, [...(topics.get(topic) ?? []), response]);
  }
  const responses = [...topics].map(([name, partitions]) =>
    alterPartitionReassignmentsResponseReassignableTopicResponse({ name, partitions }),
  );
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'AlterPartitionReassignments',
    body: alterPartitionReassignmentsResponse({ responses }),
  });
}

/**
 * Responds to ListPartitionReassignments with the reassignments in progress, for the requested partitions or for all.
 */
export function listReassignments(
  work: Work,
  requestId: number,
  frame: RequestFrameOf<'ListPartitionReassignments'>,
): void {
  const { active } = work.state;
  if (active === null) return;
  const requested =
    frame.body.topics?.flatMap(({ name, partitionIndexes }) =>
      partitionIndexes.map((partition) => partitionKey(name, partition)),
    ) ?? null;
  const topics = new Map<string, ReturnType<typeof ongoing>[]>();
  for (const part of allPartitions(active)) {
    if (isBeingReassigned(part) && (requested === null || requested.includes(keyOf(part))))
      topics.set(part.topic, [...(topics.get(part.topic) ?? []), ongoing(part)]);
  }
  const listed = [...topics].map(([name, partitions]) =>
    listPartitionReassignmentsResponseOngoingTopicReassignment({ name, partitions }),
  );
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ListPartitionReassignments',
    body: listPartitionReassignmentsResponse({ topics: listed }),
  });
}

function ongoing(
  part: ControlledPartition,
): ReturnType<typeof listPartitionReassignmentsResponseOngoingPartitionReassignment> {
  const { partition, replicas, adding, removing } = part;
  return listPartitionReassignmentsResponseOngoingPartitionReassignment({
    partitionIndex: partition,
    replicas,
    addingReplicas: adding,
    removingReplicas: removing,
  });
}
