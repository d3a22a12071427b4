import type { PartitionId } from '../../engine/kernel/units.ts';
import { javaHashCode } from '../../engine/protocol/murmur2.ts';
import { hashOrderBy } from '../../engine/protocol/znode-json.ts';
import type { GroupOffsetView } from '../groups-view.ts';
import type { DescribedConsumerGroup, DescribedGroupMember } from '../../engine/client/command-result.ts';
import { compareStrings } from '../../engine/kernel/order.ts';
import { partitionsByTopic } from '../../engine/kernel/partition-name.ts';

/** The reports of `kafka-consumer-groups --describe`. The default is offsets. */
export type GroupReport = 'offsets' | 'members' | 'state';

/** The layout of Kafka 3.9's tool, or that of 4.4's without or with `--verbose`. */
type Layout = 'legacy' | 'plain' | 'verbose';

type Group = Omit<DescribedConsumerGroup, 'coordinatorAddress' | 'offsets'> & {
  readonly offsets: readonly GroupOffsetView[];
};

const MISSING = '-';

/**
 * Returns the lines that `kafka-consumer-groups --describe` prints (ConsumerGroupCommand), with a blank line before
 * each section. `group` is null for an unknown group, and `coordinator` is the address to display.
 */
export function describeGroup(
  groupId: string,
  group: Group | null,
  report: GroupReport,
  coordinator: string,
  layout: Layout = 'legacy',
): readonly string[] {
  if (group === null || group.state === 'Dead') return ['', `Error: Consumer group '${groupId}' does not exist.`];
  const entry = group.state === 'Stable' || group.protocol === 'consumer' ? group : withoutAssignment(group);
  const warning = stateLine(group);
  const head = warning === null ? [] : ['', warning];
  if (report === 'state') return [...head, ...stateLines(group, coordinator, layout)];
  const rows = report === 'offsets' ? offsetLines(entry, layout) : memberLines(entry, layout);
  return [...head, ...rows];
}

/** Removes the assignments, which the coordinator does not report while a classic group is rebalancing. */
function withoutAssignment(group: Group): Group {
  const members = group.members.map((member) => ({ ...member, assignment: [] }));
  const offsets = group.offsets
    .filter((offset) => offset.committedOffset !== null)
    .map((offset) => ({ ...offset, memberId: null }));
  return { ...group, members, offsets };
}

function stateLine({ groupId, state }: Group): string | null {
  if (state === 'Stable' || state === 'Dead') return null;
  return state === 'Empty'
    ? `Consumer group '${groupId}' has no active members.`
    : `Warning: Consumer group '${groupId}' is rebalancing.`;
}

function offsetLines(group: Group, layout: Layout): readonly string[] {
  const rows = offsetRows(group, layout);
  if (rows.length === 0) return [];
  const head = [
    'GROUP',
    'TOPIC',
    'PARTITION',
    'LEADER-EPOCH',
    'CURRENT-OFFSET',
    'LOG-END-OFFSET',
    'LAG',
    'CONSUMER-ID',
    'HOST',
    'CLIENT-ID',
  ];
  const widths = [
    columnWidth(rows, 0),
    columnWidth(rows, 1),
    10,
    15,
    15,
    15,
    15,
    columnWidth(rows, 7),
    columnWidth(rows, 8),
  ];
  const isShown = (_: unknown, column: number): boolean => layout === 'verbose' || head[column] !== 'LEADER-EPOCH';
  return ['', ...[head, ...rows].map((row) => columns(row.filter(isShown), widths.filter(isShown)))];
}

/**
 * Lists assigned partitions first, starting with the members that have the most, then unassigned partitions with
 * committed offsets.
 */
function offsetRows(group: Group, layout: Layout): readonly (readonly string[])[] {
  const ordered = (offsets: readonly GroupOffsetView[]): readonly GroupOffsetView[] =>
    layout === 'legacy'
      ? inPrintedOrder(offsets)
      : offsets.toSorted((a, b) => compareStrings(a.topic, b.topic) || a.partition - b.partition);
  const owners = group.members
    .filter((member) => member.assignment.length > 0)
    .sort((a, b) => b.assignment.length - a.assignment.length);
  const owned = owners.flatMap((member) => {
    const offsets = group.offsets.filter((offset) => offset.memberId === member.memberId);
    return ordered(offsets).map((offset) =>
      offsetRow(group.groupId, offset, [member.memberId, `/${member.host}`, member.clientId]),
    );
  });
  const others = ordered(group.offsets.filter((offset) => offset.memberId === null));
  return [...owned, ...others.map((offset) => offsetRow(group.groupId, offset, [MISSING, MISSING, MISSING]))];
}

function offsetRow(groupId: string, offset: GroupOffsetView, owner: readonly string[]): readonly string[] {
  const number = (value: number | null): string => (value === null ? MISSING : String(value));
  return [
    groupId,
    offset.topic,
    String(offset.partition),
    number(offset.leaderEpoch ?? null),
    number(offset.committedOffset),
    number(offset.logEndOffset),
    number(offset.lag),
    ...owner,
  ];
}

/** Sorts partitions as the real tool does, which iterates over a hash map (TopicPartition.hashCode). */
export function inPrintedOrder<Place extends { readonly topic: string; readonly partition: PartitionId }>(
  offsets: readonly Place[],
): readonly Place[] {
  const sorted = [...offsets].sort((a, b) => a.partition - b.partition);
  return hashOrderBy(sorted, ({ topic, partition }) => (Math.imul(31, 31 + partition) + javaHashCode(topic)) | 0);
}

function memberLines(group: Group, layout: Layout): readonly string[] {
  const { members, groupId } = group;
  const withInstances = members.some((member) => member.groupInstanceId !== null);
  const rowOf = (member: DescribedGroupMember): readonly string[] => {
    const instance = withInstances ? [member.groupInstanceId ?? ''] : [];
    return [
      groupId,
      member.memberId,
      ...instance,
      `/${member.host}`,
      member.clientId,
      String(member.assignment.length),
      ...(layout === 'legacy'
        ? [assignmentText(member)]
        : layout === 'plain'
          ? ['']
          : reconciliationCells(group, member)),
    ];
  };
  const rows = members.map(rowOf);
  const head = [
    'GROUP',
    'CONSUMER-ID',
    ...(withInstances ? ['GROUP-INSTANCE-ID'] : []),
    'HOST',
    'CLIENT-ID',
    '#PARTITIONS',
    ...{
      legacy: ['ASSIGNMENT'],
      plain: [''],
      verbose: ['CURRENT-EPOCH', 'CURRENT-ASSIGNMENT', 'TARGET-EPOCH', 'TARGET-ASSIGNMENT'],
    }[layout],
  ];
  const widths = head
    .slice(0, layout === 'verbose' ? undefined : -1)
    .map((name, i) => columnWidth(rows, i, name === 'GROUP-INSTANCE-ID' ? 17 : name.endsWith('-ASSIGNMENT') ? 20 : 15));
  return ['', ...[head, ...rows].map((row) => columns(row, widths))];
}

/** Returns a member's current and target epochs and assignments. A classic member has only a current assignment. */
function reconciliationCells({ assignmentEpoch }: Group, member: DescribedGroupMember): readonly string[] {
  const text = (keys: readonly string[] = []): string =>
    partitionsByTopic(keys)
      .map(({ topic, partitions }) => `${topic}:${partitions.map(String).sort(compareStrings).join(',')}`)
      .sort(compareStrings)
      .join(';') || MISSING;
  return [
    String(member.memberEpoch ?? MISSING),
    text(member.assignment),
    String(assignmentEpoch ?? MISSING),
    text(member.targetAssignment),
  ];
}

/** Formats partition numbers grouped by topic and sorted as strings, such as `(0,1)` or `(0), (2,3)`. */
function assignmentText({ assignment }: DescribedGroupMember): string {
  if (assignment.length === 0) return MISSING;
  return partitionsByTopic(assignment)
    .map(({ partitions }) => `(${partitions.map(String).sort(compareStrings).join(',')})`)
    .sort(compareStrings)
    .join(', ');
}

/** Formats the state report. Kafka 3.9's tool sizes the first column by the length of the coordinator address. */
function stateLines(group: Group, address: string, layout: Layout): readonly string[] {
  const coordinator = `${address}  (${group.coordinator ?? -1})`;
  const verbose = <Cell>(...cells: readonly Cell[]): readonly Cell[] => (layout === 'verbose' ? cells : []);
  const width = Math.max(25, coordinator.length);
  const widths =
    layout === 'legacy' ? [width, 25, 20, 15] : [Math.max(15, group.groupId.length), width, 20, 20, ...verbose(15, 25)];
  const head = [
    'GROUP',
    'COORDINATOR (ID)',
    'ASSIGNMENT-STRATEGY',
    'STATE',
    ...verbose('GROUP-EPOCH', 'TARGET-ASSIGNMENT-EPOCH'),
    '#MEMBERS',
  ];
  const row = [
    group.groupId,
    coordinator,
    (group.state === 'Stable' || group.protocol === 'consumer' ? (group.protocolName ?? '') : '') ||
      (layout === 'legacy' ? '' : MISSING),
    group.state,
    ...verbose(
      group.protocol === 'consumer' ? String(group.generationId) : MISSING,
      String(group.assignmentEpoch ?? MISSING),
    ),
    String(group.members.length),
  ];
  return ['', ...[head, row].map((each) => columns(each, widths))];
}

function columnWidth(rows: readonly (readonly string[])[], column: number, minWidth = 15): number {
  return rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), minWidth);
}

/** Pads each column except the last. */
function columns(row: readonly string[], widths: readonly number[]): string {
  return row.map((text, i) => (widths[i] === undefined ? text : text.padEnd(widths[i]))).join(' ');
}
