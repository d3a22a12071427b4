import type { HostName, Offset } from '../../engine/kernel/units.ts';
import type { GroupView } from '../groups-view.ts';
import { consumerLagOf, isDown, isInitializing } from '../leading-replica.ts';
import type { ConsumerView } from '../machines-view.ts';
import type { GroupProcessingView } from '../processing-view.ts';
import type { PartitionKey, ProcessView, View } from '../view.ts';
import { diagnosisOf } from '../diagnosis/diagnose.ts';
import type { ShareGroupView } from '../share-groups-view.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

/** A group that reads a topic, or a consumer that reads it without a group. */
export interface Reader {
  /** The group's id, or the consumer's name. */
  readonly id: string;
  readonly isGroup: boolean;
  readonly state: 'stable' | 'rebalancing' | 'empty' | 'noCoordinator';
  /** The members that the coordinator knows. A crashed one counts until its session expires. */
  readonly memberCount: number;
  /** The consumers, including those that are down. */
  readonly members: readonly Member[];
  readonly isolation: ConsumerView['isolation'];
  readonly committed: readonly { readonly key: PartitionKey; readonly offset: Offset }[];
  readonly outcomes: GroupProcessingView['partitions'];
  /** Set for a share group, which has neither committed offsets nor positions. */
  readonly share?: ShareGroupView;
}

export interface Member {
  /** Set for a real member of a share group, because several can have the same `client.id`. */
  readonly memberId?: string;
  readonly host: HostName;
  readonly name: string;
  /** Null for a real client, whose process the page neither sees nor controls. */
  readonly process: ProcessView | null;
  readonly status: MemberStatus;
  /** A member that is down keeps its partitions, without a position, until the coordinator removes it. */
  readonly partitions: readonly OwnedPartition[];
  /** The records of the last poll that it has yet to process. */
  readonly waitingCount: number;
  readonly isSlow: boolean;
  readonly blockedAt: ConsumerView['application']['blockedAt'];
  readonly uncommitted: GroupProcessingView['uncommitted'];
}

export interface OwnedPartition {
  readonly key: PartitionKey;
  readonly position: Offset | null;
  readonly lag: number | null;
}

/** `removed` means that the consumer has not noticed its removal, and `missing` that the coordinator has not noticed its exit. */
export type MemberStatus =
  | Exclude<ProcessView, 'running'>
  | 'reading'
  | 'idle'
  | 'initializing'
  | 'joining'
  | 'rebalancing'
  | 'removed'
  | 'missing'
  | 'fenced';

/** Returns the readers of a topic in the order in which their first consumers were added. */
export function readersOf(view: View, topic: string): readonly Reader[] {
  const consumers = view.consumers.filter(
    (one) => one.topic === topic || one.positions.some(({ key }) => parsePartitionName(key).topic === topic),
  );
  const groups = view.groups.filter(({ offsets }) => offsets.some((row) => row.topic === topic));
  const ids = new Set([...consumers.flatMap(({ group }) => group ?? []), ...groups.map(({ groupId }) => groupId)]);
  return [
    ...[...ids].map((id) =>
      readerOf(
        view,
        topic,
        id,
        view.consumers.filter(({ group }) => group === id),
      ),
    ),
    ...consumers
      .filter(({ group, share }) => group === null && share === undefined)
      .map((one) => readerOf(view, topic, null, [one])),
  ];
}

function readerOf(view: View, topic: string, id: string | null, consumers: readonly ConsumerView[]): Reader {
  const group = view.groups.find(({ groupId }) => groupId === id);
  const processing = view.processing.find(({ groupId }) => groupId === id);
  const real = (group?.members ?? []).filter(({ host }) => view.externals.some((one) => one.host === host));
  const members = [
    ...consumers.map((consumer) => memberOf(view, consumer, group, processing?.uncommitted ?? [])),
    ...real.map(({ host, clientId, assignment }): Member => ({
      host,
      name: clientId,
      process: null,
      status: isRebalancing(group) ? 'rebalancing' : assignment.length === 0 ? 'idle' : 'reading',
      // A real consumer's position is unknown, so its lag counts from the committed offset.
      partitions: (group?.offsets ?? []).flatMap(({ key, lag }) =>
        assignment.includes(key) ? [{ key, position: null, lag: lag === null ? null : Math.max(0, lag) }] : [],
      ),
      waitingCount: 0,
      isSlow: false,
      blockedAt: null,
      uncommitted: [],
    })),
  ];
  const memberCount = group?.members.length ?? 0;
  const state = isRebalancing(group) ? 'rebalancing' : memberCount === 0 ? 'empty' : 'stable';
  return {
    id: id ?? consumers[0]?.name ?? '',
    isGroup: id !== null,
    state: (group === undefined ? id !== null && areOffsetsUnavailable(view) : group.coordinator === null)
      ? 'noCoordinator'
      : state,
    memberCount,
    members,
    isolation: consumers[0]?.isolation ?? 'read_uncommitted',
    committed: (group?.offsets ?? []).flatMap(({ key, committedOffset: offset }) =>
      offset === null ? [] : [{ key, offset }],
    ),
    outcomes: (processing?.partitions ?? []).filter(({ key }) => parsePartitionName(key).topic === topic),
  };
}

/** The view has no group whose offsets are only on brokers that are down. */
export function areOffsetsUnavailable(view: View): boolean {
  return view.partitions.some(
    (row) => row.topic === '__consumer_offsets' && diagnosisOf(row, view).kind === 'unavailable' && row.leader !== null,
  );
}

function isRebalancing(group: GroupView | undefined): boolean {
  return group !== undefined && !['Stable', 'Empty', 'Dead'].includes(group.state);
}

export function withoutPositions(keys: readonly PartitionKey[]): readonly OwnedPartition[] {
  return keys.map((key) => ({ key, position: null, lag: null }));
}

function memberOf(
  view: View,
  consumer: ConsumerView,
  group: GroupView | undefined,
  uncommitted: Member['uncommitted'],
): Member {
  const { host, name, process, positions, application } = consumer;
  const status = statusOf(consumer, group);
  const partitions = isDown(consumer)
    ? withoutPositions((group?.members ?? []).flatMap((one) => (one.host === host ? one.assignment : [])))
    : positions.map(({ key, position }) => ({
        key,
        position,
        lag: position === null ? null : consumerLagOf(view, consumer, key),
      }));
  return {
    host,
    name,
    process,
    status,
    partitions: isRemoved(consumer, group)
      ? []
      : partitions.toSorted((a, b) => parsePartitionName(a.key).partition - parsePartitionName(b.key).partition),
    waitingCount: application.processingMs > 0 ? application.waitingCount : 0,
    isSlow: application.processingMs >= SLOW_MS,
    blockedAt: application.blockedAt,
    uncommitted: isDown(consumer) ? uncommitted.filter(({ client }) => client === host) : [],
  };
}

/** The processing time per record from which a consumer counts as slow. */
export const SLOW_MS = 4000;

function statusOf(consumer: ConsumerView, group: GroupView | undefined): MemberStatus {
  const { host, process, member, positions, application } = consumer;
  const isListed = group?.members.some((one) => one.host === host) === true;
  if (isDown(consumer) && isListed) return 'missing';
  if (consumer.processor?.step === 'fenced') return 'fenced';
  if (process === 'running' && application.status === 'closing') return 'stopping';
  if (isRemoved(consumer, group)) return 'removed';
  if (process !== 'running') return process;
  if (application.isPaused) return 'paused';
  if (positions.length > 0) return 'reading';
  if (isInitializing(consumer)) return 'initializing';
  if (member === null) return 'starting';
  if (!isListed) return 'joining';
  const isAwaiting = group.members.some((one) => one.host === host && one.assignment.length > 0);
  return member.state !== 'STABLE' || isRebalancing(group) || isAwaiting ? 'rebalancing' : 'idle';
}

/** Returns whether a consumer still has positions although the coordinator no longer lists it, even while it closes. */
function isRemoved({ host, member, positions }: ConsumerView, group: GroupView | undefined): boolean {
  const isSubscribed = member !== null && (member.memberId !== '' || member.rejoinReason !== null);
  const isUnlisted = typeof group?.coordinator === 'number' && group.members.every((one) => one.host !== host);
  return isSubscribed && positions.length > 0 && isUnlisted;
}
