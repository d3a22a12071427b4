import type { GroupMemberView, GroupView } from '../../projection/groups-view.ts';
import { partitionNumber } from '../../projection/narration/format.ts';
import { offsetResetIn } from '../../projection/processing/incidents.ts';
import type { DisplayEvent, EventView, ProcessView, View } from '../../projection/view.ts';
import { isOfTopics, since, type ApplicationContext, type ApplicationReport } from './application-report.ts';
import { offsetsPartitionOf } from '../../projection/groups/offsets-partition.ts';

const MEMBERSHIP_EVENTS: ReadonlySet<DisplayEvent['type']> = new Set([
  'GroupMemberAdded',
  'GroupMemberRemoved',
  'GroupRebalanceStarted',
  'GroupAssigned',
  'GroupEmptied',
]);

const ABSENCES: Readonly<Partial<Record<ProcessView, DisplayEvent['type']>>> = {
  killed: 'ProcessKilled',
  off: 'PoweredOff',
  paused: 'ProcessPaused',
  stopped: 'ProcessExited',
};

/** Returns the reports on the membership of the groups that read the topics. */
export function groupReports(context: ApplicationContext): readonly ApplicationReport[] {
  const { view, topics } = context;
  const readsTopics = ({ groupId, offsets }: GroupView): boolean =>
    [...offsets, ...view.consumers.filter(({ group }) => group === groupId)].some(({ topic }) =>
      topics.includes(topic),
    );
  // Without a coordinator, a group's state is only what its log last stored.
  return view.groups
    .filter((group) => group.coordinator !== null && readsTopics(group))
    .flatMap((group) => {
      const last = view.events.findLast(
        ({ event }) => MEMBERSHIP_EVENTS.has(event.type) && 'groupId' in event && event.groupId === group.groupId,
      );
      if (last === undefined) return [];
      if (group.members.length === 0) return [emptyGroup(context, group, last)];
      const absent = group.members.flatMap((member) => absentMember(context, group, member));
      if (group.state !== 'Stable') return [...absent, rebalancing(context, group, last)];
      return absent.length > 0 ? absent : rebalanced(context, group, last);
    })
    .concat(withoutCoordinator(context));
}

/** An outage of the topics themselves matters more, and has its own report. */
function withoutCoordinator({ view, topics, strings }: ApplicationContext): readonly ApplicationReport[] {
  const offline = view.partitions.filter(({ leader }) => leader === -1);
  if (offline.length === 0 || offline.some(({ topic }) => topics.includes(topic))) return [];
  return view.consumers.flatMap(({ group, topic }) => {
    const partition = group !== null && topics.includes(topic) ? offsetsPartitionOf(view, group) : undefined;
    const failure = view.events.findLast(({ event }) => Object.values(ABSENCES).includes(event.type));
    if (group === null || partition?.leader !== -1 || failure === undefined) return [];
    return {
      kind: 'state',
      ...since(failure),
      headline: strings.cannotCommit(group),
      detail: strings.cannotCommitDetail(partition.key),
    };
  });
}

function emptyGroup(
  { view, strings }: ApplicationContext,
  { groupId, offsets }: GroupView,
  last: EventView,
): ApplicationReport {
  const entry = view.events.findLast(({ id, event }) => id <= last.id || offsetResetIn(event)?.groupId === groupId);
  const reset = entry === undefined ? null : offsetResetIn(entry.event);
  if (
    entry !== undefined &&
    reset !== null &&
    offsets.some(({ key, committedOffset }) => key === reset.key && committedOffset === reset.offset)
  )
    return {
      kind: 'state',
      ...since(entry),
      headline: strings.reset(groupId, partitionNumber(reset.key), reset.offset),
      detail: strings.resetDetail,
    };
  const hasOffsets = offsets.some(({ committedOffset }) => committedOffset !== null);
  return {
    kind: 'state',
    ...since(last),
    headline: strings.empty(groupId),
    detail: hasOffsets ? strings.emptyDetail : strings.noOffsetsDetail,
  };
}

function absentMember(
  { view, topics, userKillsUs, strings }: ApplicationContext,
  { protocol }: GroupView,
  { host, assignment, groupInstanceId }: GroupMemberView,
): readonly ApplicationReport[] {
  const process = view.consumers.find((row) => row.host === host)?.process ?? 'running';
  const type = ABSENCES[process];
  const entry =
    type === undefined ? undefined : view.events.findLast((one) => one.host === host && one.event.type === type);
  if (entry === undefined) return [];
  const how =
    process === 'killed'
      ? userKillsUs.includes(entry.atUs)
        ? 'killedByUser'
        : 'killed'
      : process === 'paused'
        ? 'paused'
        : process === 'off'
          ? 'off'
          : 'stopped';
  const partitions = assignment.filter((key) => isOfTopics(key, topics)).map(partitionNumber);
  const timeout = protocol === 'classic' ? 'session.timeout.ms' : 'group.consumer.session.timeout.ms';
  return [
    {
      kind: 'state',
      atUs: entry.atUs,
      question: { kind: 'machine', host },
      headline: `${strings.memberIs[how](host)} ${partitions.length === 0 ? strings.stillMember : strings.notRead(partitions)}`,
      detail: groupInstanceId === null ? strings.awaitsSession(timeout) : strings.awaitsStaticMember(timeout),
    },
  ];
}

/** Returns whether the process that joined as this member has ended or is paused. */
function isAbsent({ consumers }: View, { host, memberId }: GroupMemberView): boolean {
  const consumer = consumers.find((row) => row.host === host);
  return consumer !== undefined && (consumer.process === 'paused' || consumer.member?.memberId !== memberId);
}

function rebalancing({ view, strings }: ApplicationContext, group: GroupView, last: EventView): ApplicationReport {
  const { groupId, members, protocol, protocolName, state } = group;
  const awaited =
    state === 'PreparingRebalance'
      ? members.find((member) => member.waitsFor === null && isAbsent(view, member))
      : undefined;
  const isIncremental = protocol === 'consumer' || protocolName === 'cooperative-sticky';
  const method = protocolName === null || members.length === 1 ? 'first' : isIncremental ? 'incremental' : 'eager';
  return {
    kind: 'state',
    ...since(last),
    headline: `${triggerOf(last.event, strings)} ${strings.rebalancing(groupId)}`.trim(),
    detail: awaited === undefined ? strings.rebalancingDetail[method] : strings.awaitsMember(awaited.host),
  };
}

function triggerOf(event: DisplayEvent, { triggers }: ApplicationContext['strings']): string {
  if (event.type === 'GroupMemberAdded') return triggers.joined(event.clientId);
  if (event.type !== 'GroupMemberRemoved' && event.type !== 'GroupRebalanceStarted') return '';
  const { reason, clientId } = event;
  if (reason === 'memberJoined') return triggers.joined(clientId);
  if (reason === 'sessionExpired') return triggers.expired(clientId);
  return reason === 'left' || reason === 'memberLeft' ? triggers.left(clientId) : '';
}

/** A group with more members than this is summarized. */
const MAX_NAMED_MEMBERS = 3;

function rebalanced(
  { view, strings }: ApplicationContext,
  { groupId, members, protocol }: GroupView,
  last: EventView,
): readonly ApplicationReport[] {
  const assigned = members.flatMap(({ assignment }) => assignment);
  const topics = view.topics.filter(({ topic }) => assigned.some((key) => isOfTopics(key, [topic])));
  // Partitions have no owner between the rounds of a cooperative rebalance, and just after they were added.
  if (topics.length !== 1 || topics[0]?.partitionCount !== assigned.length) return [];
  const idle = members.filter(({ assignment }) => assignment.length === 0).map(({ host }) => host);
  if (idle[0] !== undefined && members.length > assigned.length)
    return [
      {
        kind: 'state',
        atUs: last.atUs,
        question: { kind: 'machine', host: idle[0] },
        headline: strings.idle(idle, members.length, assigned.length),
        detail: strings.idleDetail,
      },
    ];
  const owners = members.filter(({ assignment }) => assignment.length > 0);
  const detail =
    owners.length > MAX_NAMED_MEMBERS
      ? strings.shared(owners.length, assigned.length)
      : owners.map(({ host, assignment }) => strings.owns(host, assignment.map(partitionNumber))).join(' ');
  // With KIP-848 no event marks the end of a rebalance, so its age is unknown.
  return [
    {
      kind: protocol === 'consumer' ? 'state' : 'change',
      ...since(last),
      headline: strings.rebalanced(groupId),
      detail,
    },
  ];
}
