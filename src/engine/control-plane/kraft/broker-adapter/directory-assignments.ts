import type { ControllerChannel } from '../../../broker/controller-client/controller-channel.ts';
import type { Uuid, PartitionId } from '../../../kernel/units.ts';
import type { BrokerState } from '../../../broker/state/broker-state.ts';
import { type QuorumView, sendToQuorum } from './quorum-channel.ts';

/** The owner of the connection on which a broker reports the log dirs of its replicas. */
export const DIRECTORY_ASSIGNMENTS = 'directory-assignments';

/** Tells the controller which log dir holds each replica, so that it knows what a failed one affects (AssignmentsManager). */
export interface AssignmentsManager {
  readonly channel: ControllerChannel;
  readonly unsent: readonly DirectoryAssignment[];
}

export interface DirectoryAssignment {
  readonly directoryId: Uuid;
  readonly topicId: Uuid;
  readonly partitionIndex: PartitionId;
}

/** Queues assignments, and sends all queued ones unless a request is in flight. */
export function reportAssignments(
  manager: AssignmentsManager,
  added: readonly DirectoryAssignment[],
  { identity, brokerEpoch }: BrokerState,
  quorum: QuorumView,
): AssignmentsManager {
  const isReplaced = ({ topicId, partitionIndex }: DirectoryAssignment): boolean =>
    added.some((one) => one.partitionIndex === partitionIndex && one.topicId === topicId);
  const unsent = [...manager.unsent.filter((one) => !isReplaced(one)), ...added];
  if (unsent.length === 0) return manager;
  if (manager.channel.request !== null) return { ...manager, unsent };
  const directories = [...new Set(unsent.map(({ directoryId }) => directoryId))].map((id) => {
    const inDirectory = unsent.filter(({ directoryId }) => directoryId === id);
    const topics = [...new Set(inDirectory.map(({ topicId }) => topicId))].map((topicId) => ({
      topicId,
      partitions: inDirectory
        .filter((assignment) => assignment.topicId === topicId)
        .map(({ partitionIndex }) => ({ partitionIndex })),
    }));
    return { id, topics };
  });
  const body = { brokerId: identity.brokerId, brokerEpoch, directories };
  return { unsent: [], channel: sendToQuorum(manager.channel, { api: 'AssignReplicasToDirs', body }, quorum) };
}
