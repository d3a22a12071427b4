import type { GroupMemberView, GroupView } from '../../groups-view.ts';
import { isDown, isInitializing } from '../../leading-replica.ts';
import type { ConsumerView } from '../../machines-view.ts';
import { partitionNumber } from '../../narration/format.ts';
import { offsetResetIn } from '../../processing/incidents.ts';
import type { DisplayEvent, EventView, ProcessView, View } from '../../view.ts';
import {
  isOfTopics,
  since,
  LASTING_OUTCOME,
  messagesSince,
  OUTCOME,
  WAIT,
  type ApplicationContext,
  type Report,
} from './report.ts';
import type { ReportSubject } from './report-subject.ts';
import { offsetsPartitionOf } from '../../groups/offsets-partition.ts';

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
export function groupReports(context: ApplicationContext): readonly Report[] {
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
    .concat(
      view.consumers.flatMap((consumer) => joining(context, consumer)),
      withoutCoordinator(context),
    );
}

function aboutGroup(groupId: string): readonly ReportSubject[] {
  return [
    { kind: 'group', groupId },
    { kind: 'members', groupId },
  ];
}

/**
 * Reports a consumer between its start and its first membership. A change of settings restarts a consumer, and then its
 * exit, its return and the rebalances are reported as one wait.
 */
function joining({ view, story, topics, strings }: ApplicationContext, consumer: ConsumerView): readonly Report[] {
  const { host, topic, group, process, member, positions, share } = consumer;
  const cause = story?.cause?.type === 'alterConsumer' && story.cause.host === host ? story.cause : null;
  const members = view.groups.find(({ groupId }) => groupId === group)?.members ?? [];
  const isSettled = group === null || members.some(({ memberId }) => memberId === member?.memberId);
  if ((isSettled && cause === null) || share !== undefined || !topics.includes(topic)) return [];
  const hasCoordinator = group === null || offsetsPartitionOf(view, group)?.leader !== -1;
  if (!hasCoordinator || isDown(consumer) || process === 'paused') return [];
  const own = view.events.filter((entry) => entry.host === host);
  const started = own.findLast(({ event }) => event.type === 'ProcessStarting');
  if (started === undefined) return [];
  const later = own.filter(({ id }) => id > started.id).map(({ event }) => event.type);
  const isReading = member?.state === 'STABLE' && positions.every(({ position }) => position !== null);
  const hasJoined = isReading || later.includes('PositionReset');
  const wait = { ...WAIT, question: { kind: 'machine', host }, about: [{ kind: 'machine', host }] } as const;
  if (cause !== null && (started.atUs < cause.atUs || !hasJoined)) {
    const detail = group === null ? '' : strings.restartingDetail;
    return [{ ...wait, priority: 'summary', atUs: view.nowUs, headline: strings.restarting(host), detail }];
  }
  return isSettled || hasJoined || isInitializing(consumer) || later.includes('ProcessStopping')
    ? []
    : [{ ...wait, atUs: started.atUs, headline: strings.joining(host, group), detail: strings.joiningDetail }];
}

/** An outage of the topics themselves matters more, and has its own report. */
function withoutCoordinator({ view, topics, strings }: ApplicationContext): readonly Report[] {
  const offline = view.partitions.filter(({ leader }) => leader === -1);
  if (offline.length === 0 || offline.some(({ topic }) => topics.includes(topic))) return [];
  return view.consumers.flatMap(({ group, topic }) => {
    const partition = group !== null && topics.includes(topic) ? offsetsPartitionOf(view, group) : undefined;
    const failure = view.events.findLast(({ event }) => Object.values(ABSENCES).includes(event.type));
    if (group === null || partition?.leader !== -1 || failure === undefined) return [];
    return {
      ...WAIT,
      ...since(failure),
      about: [...aboutGroup(group), { kind: 'committedOffset', groupId: group }],
      headline: strings.cannotCommit(group),
      detail: strings.cannotCommitDetail(partition.key),
    };
  });
}

function emptyGroup({ view, strings }: ApplicationContext, { groupId, offsets }: GroupView, last: EventView): Report {
  const entry = view.events.findLast(({ id, event }) => id <= last.id || offsetResetIn(event)?.groupId === groupId);
  const reset = entry === undefined ? null : offsetResetIn(entry.event);
  if (
    entry !== undefined &&
    reset !== null &&
    offsets.some(({ key, committedOffset }) => key === reset.key && committedOffset === reset.offset)
  )
    return {
      ...LASTING_OUTCOME,
      ...since(entry),
      about: [{ kind: 'committedOffset', key: reset.key, groupId }],
      headline: strings.reset(groupId, partitionNumber(reset.key), reset.offset),
      detail: strings.resetDetail,
    };
  const hasOffsets = offsets.some(({ committedOffset }) => committedOffset !== null);
  return {
    ...LASTING_OUTCOME,
    ...since(last),
    about: aboutGroup(groupId),
    headline: strings.empty(groupId),
    detail: hasOffsets ? strings.emptyDetail : strings.noOffsetsDetail,
  };
}

function absentMember(
  { view, topics, userKillsUs, strings }: ApplicationContext,
  { groupId, protocol }: GroupView,
  { host, assignment, groupInstanceId }: GroupMemberView,
): readonly Report[] {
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
      ...WAIT,
      atUs: entry.atUs,
      question: { kind: 'machine', host },
      about: [{ kind: 'machine', host }, { kind: 'session', host }, ...aboutGroup(groupId)],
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

function rebalancing({ view, story, strings }: ApplicationContext, group: GroupView, last: EventView): Report {
  const { groupId, members, protocol, protocolName, state } = group;
  const awaited =
    state === 'PreparingRebalance'
      ? members.find((member) => member.waitsFor === null && isAbsent(view, member))
      : undefined;
  const isIncremental = protocol === 'consumer' || protocolName === 'cooperative-sticky';
  const method = protocolName === null || members.length === 1 ? 'first' : isIncremental ? 'incremental' : 'eager';
  // The other members know nothing of a rebalance until the response to a heartbeat arrives.
  const isUntold =
    story !== null &&
    method === 'eager' &&
    state === 'PreparingRebalance' &&
    !messagesSince(story, last.atUs).some(
      ({ content, arrivesUs }) => content.kind === 'rejoin' && arrivesUs < view.nowUs,
    ) &&
    view.consumers.some((row) => row.group === groupId && row.member?.state === 'STABLE');
  return {
    ...WAIT,
    ...since(last),
    about: aboutGroup(groupId),
    // The rebalance of a group's only member is too brief for a headline of its own.
    headline:
      members.length === 1 && members[0] !== undefined && isJoin(last.event)
        ? strings.joining(members[0].host, groupId)
        : `${triggerOf(last.event, strings)} ${strings.rebalancing(groupId)}`.trim(),
    detail:
      awaited === undefined
        ? strings.rebalancingDetail[isUntold ? 'untold' : method]
        : strings.awaitsMember(awaited.host),
  };
}

function isJoin(event: DisplayEvent): boolean {
  return (
    event.type === 'GroupMemberAdded' || (event.type === 'GroupRebalanceStarted' && event.reason === 'memberJoined')
  );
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
  { view, story, strings }: ApplicationContext,
  { groupId, members, protocol }: GroupView,
  last: EventView,
): readonly Report[] {
  const isOnItsWay = story?.messages.some(
    ({ client, content, state }) =>
      content.kind === 'assign' && state === 'travelling' && members.some(({ host }) => host === client),
  );
  const assigned = members.flatMap(({ assignment }) => assignment);
  const topics = view.topics.filter(({ topic }) => assigned.some((key) => isOfTopics(key, [topic])));
  // Partitions have no owner between the rounds of a cooperative rebalance, and just after they were added.
  if (topics.length !== 1 || topics[0]?.partitionCount !== assigned.length) return [];
  const idle = members.filter(({ assignment }) => assignment.length === 0).map(({ host }) => host);
  if (idle[0] !== undefined && members.length > assigned.length)
    return [
      {
        ...LASTING_OUTCOME,
        atUs: last.atUs,
        question: { kind: 'machine', host: idle[0] },
        about: aboutGroup(groupId),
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
      ...(protocol === 'consumer' ? LASTING_OUTCOME : OUTCOME),
      ...since(last),
      about: aboutGroup(groupId),
      headline: (isOnItsWay === true ? strings.assigned : strings.rebalanced)(groupId),
      detail: isOnItsWay === true ? strings.assigning : detail,
    },
  ];
}
