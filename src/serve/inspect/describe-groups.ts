import { subscribedTopics } from '../../engine/broker/group-coordinator/subscriptions.ts';
import type { Group } from '../../engine/broker/groups/group.ts';
import { GROUP_METADATA_TOPIC, TRANSACTION_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { parsePartitionName, partitionName } from '../../engine/kernel/partition-name.ts';
import { mapGet, mapKeys, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { groupsOf } from '../../projection/groups/project-groups.ts';
import type { GroupMemberView, GroupView } from '../../projection/groups-view.ts';
import { shareLagOf, type ShareGroupView } from '../../projection/share-groups-view.ts';
import { shareGroupsOf } from '../../projection/share-groups/project-share-groups.ts';
import type { GroupDescription } from '../run/api.ts';
import type { ServedRun } from '../run/served-run.ts';
import { coordinatorFor, coordinatorsOf, readableLog, type Leader } from './leaders.ts';
import type { FetchStarts } from './fetch-starts.ts';

/** The state of a group whose coordinator cannot say what has been committed. */
export const UNKNOWN_STATE = 'Unknown';

type Offsets = GroupDescription['offsets'];
/** The logs by topic and partition, with null where the high watermark is not known. */
type Logs = ReadonlyMap<string, readonly (LogState | null)[]>;

export function describeGroups(run: ServedRun, starts: FetchStarts): GroupDescription[] {
  const { world } = run;
  const coordinators = coordinatorsOf(world, GROUP_METADATA_TOPIC);
  const { partitions } = clusterImage(world);
  const logs = new Map<string, (LogState | null)[]>();
  for (const one of partitions) {
    const ofTopic = logs.get(one.topic) ?? [];
    ofTopic[one.partition] = readableLog(run, one);
    logs.set(one.topic, ofTopic);
  }
  return [
    ...groupsOf(world).map((view) =>
      describeConsumerGroup({ world, starts }, view, coordinatorFor(coordinators, view.groupId), logs),
    ),
    ...shareGroupsOf(world, { partitions, consumers: [] }).map((view) =>
      describeShareGroup(view, coordinatorFor(coordinators, view.groupId), logs),
    ),
  ];
}

function describeConsumerGroup(
  { world, starts }: { readonly world: World; readonly starts: FetchStarts },
  view: GroupView,
  coordinator: Leader | null,
  logs: Logs,
): GroupDescription {
  const { groupId, protocol } = view;
  const group =
    coordinator?.brokerId === view.coordinator
      ? mapGet(coordinator.broker.groupCoordinator.groups, groupId)
      : undefined;
  const isKnown = group !== undefined && !awaitsCommitMarker(world, group);
  const offsets = view.offsets.map(({ topic, partition, committedOffset: stored }) => {
    const committedOffset = isKnown ? stored : null;
    const log = logs.get(topic)?.[partition] ?? null;
    const lag = log === null || committedOffset === null ? null : log.highWatermark - committedOffset;
    return { topic, partition, committedOffset, lag };
  });
  const isSkipped = (log: LogState): boolean =>
    view.members.some(
      ({ clientId, assignment }) =>
        assignment.includes(partitionName(log.topic, log.partition)) && starts.beganAtEnd(clientId, log),
    );
  const topics = isKnown ? (group.consumer?.topics.map(({ topic }) => topic) ?? subscribedTopics(group) ?? []) : null;
  return {
    groupId,
    coordinator: coordinator?.brokerId ?? null,
    protocol,
    state: isKnown ? view.state : UNKNOWN_STATE,
    members: view.members.map(describeMember),
    offsets,
    lag: topics === null ? null : totalLag(offsets, topics, logs, isSkipped),
  };
}

/** Returns whether a client may have committed offsets in a transaction whose marker has not reached the group yet. */
function awaitsCommitMarker(world: World, { pendingTxnOffsets }: Group): boolean {
  return mapKeys(pendingTxnOffsets).some((producerId) => {
    const coordinators = coordinatorsOf(world, TRANSACTION_STATE_TOPIC);
    for (const broker of new Set(coordinators.flatMap((one) => one?.broker ?? []))) {
      const transaction = mapValues(broker.transactionCoordinator.transactions).find(
        (one) =>
          String(one.producerId) === producerId && coordinatorFor(coordinators, one.transactionalId)?.broker === broker,
      );
      if (transaction !== undefined) return transaction.state === 'PrepareCommit';
    }
    return coordinators.includes(null);
  });
}

function describeShareGroup(view: ShareGroupView, coordinator: Leader | null, logs: Logs): GroupDescription {
  const isKnown = coordinator?.brokerId === view.coordinator;
  const offsets = view.partitions.map((one) => {
    const { topic, partition } = parsePartitionName(one.key);
    const log = logs.get(topic)?.[partition] ?? null;
    return log === null
      ? { topic, partition, committedOffset: null, lag: null }
      : { topic, partition, committedOffset: one.startOffset, lag: shareLagOf(one, log.highWatermark) };
  });
  const state = view.members.length === 0 ? 'Empty' : 'Stable';
  return {
    groupId: view.groupId,
    coordinator: isKnown ? view.coordinator : null,
    protocol: 'share',
    state: isKnown ? state : UNKNOWN_STATE,
    members: view.members.map((member) => describeMember({ ...member, groupInstanceId: null })),
    offsets,
    lag: isKnown ? totalLag(offsets, view.topics, logs) : null,
  };
}

function describeMember({
  memberId,
  clientId,
  groupInstanceId,
  assignment,
}: Pick<
  GroupMemberView,
  'memberId' | 'clientId' | 'groupInstanceId' | 'assignment'
>): GroupDescription['members'][number] {
  return { memberId, clientId, groupInstanceId, assignment: assignment.map(parsePartitionName) };
}

/** Returns the lag over every partition of a group's topics, assigned or not, or null if any part of it is unknown. */
function totalLag(
  offsets: Offsets,
  subscribed: readonly string[],
  logs: Logs,
  isSkipped?: (log: LogState) => boolean,
): number | null {
  if (offsets.every(({ lag }) => lag === null)) return null;
  const lags = new Map(offsets.map(({ topic, partition, lag }) => [partitionName(topic, partition), lag]));
  let total = 0;
  let isReplicating = false;
  for (const topic of new Set([...subscribed, ...offsets.map((one) => one.topic)]))
    for (const [partition, log] of (logs.get(topic) ?? []).entries()) {
      if (log === null) return null;
      const lag =
        lags.get(partitionName(topic, partition)) ??
        (log.highWatermark === log.logStartOffset || isSkipped?.(log) === true ? 0 : null);
      // Without a commit, or with one beyond the log, the consumer's auto.offset.reset decides what it will read.
      if (lag === null || lag < 0) return null;
      total += lag;
      isReplicating ||= log.logEndOffset > log.highWatermark;
    }
  return total === 0 && isReplicating ? null : total;
}
