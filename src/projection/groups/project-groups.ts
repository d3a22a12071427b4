import type { BrokerState } from '../../engine/broker/state/broker-state.ts';
import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { membersOf, type Group } from '../../engine/broker/groups/group.ts';
import { readGroups } from '../../engine/broker/group-coordinator/load-groups.ts';
import { consumerGroupState, namesOf, type ConsumerGroup } from '../../engine/broker/groups/consumer-group.ts';
import { preferredAssignor } from '../../engine/broker/group-coordinator/target-assignment.ts';
import { mapGet, mapHas, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, PartitionId } from '../../engine/kernel/units.ts';
import { latestLeaderEpoch, type LogState } from '../../engine/log/log-state.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import type { World } from '../../engine/world/world-state.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { PartitionKey } from '../view.ts';
import type { GroupMemberView, GroupOffsetView, GroupView } from '../groups-view.ts';
import { assignedPartitions } from '../../engine/protocol/consumer-assignment.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

/**
 * Returns all groups, sorted by id. Each is read from its coordinator, or from the most up-to-date log of a running
 * broker if it has none.
 */
export function groupsOf(world: World): readonly GroupView[] {
  const brokers = runningBrokers(world);
  const views: GroupView[] = [];
  for (const [partition, holders] of offsetsPartitionHosts(brokers)) {
    const coordinator = coordinatorOf(holders, partition);
    const groups =
      coordinator === null ? groupsInLogs(holders, partition, world) : groupsOfCoordinator(coordinator, partition);
    const at = { coordinator: coordinator === null ? null : coordinator.identity.brokerId, brokers };
    for (const group of groups)
      views.push(group.consumer === null ? classicView(group, at) : modernView(group.consumer, group.offsets, at));
  }
  return views.sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
}

function groupsOfCoordinator({ groupCoordinator }: BrokerState, partition: PartitionId): readonly Group[] {
  return mapValues(groupCoordinator.groups).filter((group) => group.partition === partition);
}

/** Maps each `__consumer_offsets` partition to the brokers that host it. */
function offsetsPartitionHosts(brokers: readonly BrokerState[]): ReadonlyMap<PartitionId, readonly BrokerState[]> {
  const holders = new Map<PartitionId, BrokerState[]>();
  for (const broker of brokers) {
    const known = mapGet(broker.metadata.topics, GROUP_METADATA_TOPIC);
    for (let partition = 0; partition < (known?.partitions.length ?? 0); partition++) {
      if (!mapHas(broker.partitions, `${GROUP_METADATA_TOPIC}-${partition}`)) continue;
      const others = holders.get(partition);
      if (others === undefined) holders.set(partition, [broker]);
      else others.push(broker);
    }
  }
  return holders;
}

/** Returns the coordinator with the highest epoch, since a deposed one may not have noticed yet. */
function coordinatorOf(holders: readonly BrokerState[], partition: PartitionId): BrokerState | null {
  let latest: { readonly broker: BrokerState; readonly epoch: number } | null = null;
  for (const broker of holders) {
    const loaded = mapGet(broker.coordinatorPartitions, `${GROUP_METADATA_TOPIC}-${partition}`);
    if (loaded?.state === 'Loaded' && (latest === null || loaded.coordinatorEpoch > latest.epoch))
      latest = { broker, epoch: loaded.coordinatorEpoch };
  }
  return latest?.broker ?? null;
}

/** Caches parsed groups by log state, so that an unchanged log is read only once. */
const GROUPS_BY_LOG = new WeakMap<LogState, readonly Group[]>();

function groupsInLogs(holders: readonly BrokerState[], partition: PartitionId, world: World): readonly Group[] {
  let fullest: LogState | null = null;
  for (const broker of holders) {
    const log = mapGet(broker.partitions, `${GROUP_METADATA_TOPIC}-${partition}`)?.log;
    if (log !== undefined && (fullest === null || isMoreUpToDate(log, fullest))) fullest = log;
  }
  if (fullest === null) return [];
  const known = GROUPS_BY_LOG.get(fullest);
  if (known !== undefined) return known;
  const batches = batchesBetween(fullest, fullest.logStartOffset, fullest.logEndOffset);
  const at = { partition, nowMs: 0, codecs: world.codecs };
  const groups = readGroups(batches, at);
  GROUPS_BY_LOG.set(fullest, groups);
  return groups;
}

function isMoreUpToDate(log: LogState, other: LogState): boolean {
  const [epoch, otherEpoch] = [latestLeaderEpoch(log), latestLeaderEpoch(other)];
  return epoch === otherEpoch ? log.logEndOffset > other.logEndOffset : epoch > otherEpoch;
}

interface ViewContext {
  readonly coordinator: BrokerId | null;
  readonly brokers: readonly BrokerState[];
}

function classicView(group: Group, { coordinator, brokers }: ViewContext): GroupView {
  const { groupId, partition, state, generationId, protocolName } = group;
  const members = membersOf(group).map((member): GroupMemberView => {
    const { memberId, clientId, clientHost, groupInstanceId, join, sync } = member;
    const waitsFor = join !== null ? 'generation' : sync !== null ? 'assignment' : null;
    const assignment = assignedPartitions(member.assignment);
    return {
      memberId,
      clientId,
      host: hostOf(clientHost),
      groupInstanceId,
      isLeader: group.leaderId === memberId,
      waitsFor,
      assignment,
    };
  });
  const read = offsetsOf(group.offsets, members, brokers);
  return { groupId, coordinator, partition, protocol: 'classic', state, generationId, protocolName, members, ...read };
}

function modernView(group: ConsumerGroup, offsets: Group['offsets'], { coordinator, brokers }: ViewContext): GroupView {
  const { groupId, partition, groupEpoch } = group;
  const members = mapValues(group.members).map((member): GroupMemberView => {
    const { memberId, clientId, clientHost, instanceId, assigned } = member;
    const waitsFor = member.state === 'UNRELEASED_PARTITIONS' ? 'assignment' : null;
    return {
      memberId,
      clientId,
      host: hostOf(clientHost),
      groupInstanceId: instanceId,
      isLeader: false,
      waitsFor,
      assignment: namesOf(group, assigned),
      memberEpoch: member.memberEpoch,
      targetAssignment: namesOf(group, mapGet(group.targetAssignment, memberId) ?? []),
    };
  });
  const protocolName = members.length === 0 ? null : preferredAssignor({ group });
  const read = offsetsOf(offsets, members, brokers);
  return {
    groupId,
    coordinator,
    partition,
    protocol: 'consumer',
    state: consumerGroupState(group),
    generationId: groupEpoch,
    assignmentEpoch: group.assignmentEpoch,
    protocolName,
    members,
    ...read,
  };
}

/** Strips the slash from Java's address format, `/10.0.0.1`. */
function hostOf(clientHost: string): string {
  return clientHost.replace(/^\//, '');
}

function offsetsOf(
  committed: Group['offsets'],
  members: readonly GroupMemberView[],
  brokers: readonly BrokerState[],
): { readonly offsets: readonly GroupOffsetView[]; readonly lag: number } {
  const owners = new Map<PartitionKey, string>();
  for (const { memberId, assignment } of members) for (const key of assignment) owners.set(key, memberId);
  const keys = new Set([
    ...owners.keys(),
    ...mapValues(committed).map(({ topic, partition }) => `${topic}-${partition}`),
  ]);
  const offsets = [...keys]
    .map((key): GroupOffsetView => {
      const { offset: committedOffset = null, leaderEpoch = -1 } = mapGet(committed, key) ?? {};
      const logEndOffset = leaderOf(brokers, key)?.log.highWatermark ?? null;
      const lag = committedOffset === null || logEndOffset === null ? null : logEndOffset - committedOffset;
      return {
        key,
        ...parsePartitionName(key),
        committedOffset,
        ...(leaderEpoch < 0 ? {} : { leaderEpoch }),
        logEndOffset,
        lag,
        memberId: owners.get(key) ?? null,
      };
    })
    .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
  return { offsets, lag: offsets.reduce((sum, offset) => sum + (offset.lag ?? 0), 0) };
}
