import type { PartitionId } from '../../engine/kernel/units.ts';
import { javaHashCode } from '../../engine/protocol/murmur2.ts';
import { hashOrderBy } from '../../engine/protocol/znode-json.ts';
import type { GroupMemberView, GroupOffsetView, GroupView } from '../groups-view.ts';

/** The reports of `kafka-consumer-groups --describe`. The default is offsets. */
export type GroupReport = 'offsets' | 'members' | 'state';

const MISSING = '-';

/**
 * Returns the lines that `kafka-consumer-groups --describe` prints (ConsumerGroupCommand), with a blank line before
 * each section. `group` is null for an unknown group, and `coordinator` is the address to display.
 */
export function describeGroup(
  groupId: string,
  group: GroupView | null,
  report: GroupReport,
  coordinator: string,
): readonly string[] {
  if (group === null || group.state === 'Dead') return ['', `Error: Consumer group '${groupId}' does not exist.`];
  const entry = group.state === 'Stable' || group.protocol === 'consumer' ? group : withoutAssignment(group);
  const warning = stateLine(group);
  const head = warning === null ? [] : ['', warning];
  if (report === 'state') return [...head, ...stateLines(group, coordinator)];
  const rows = report === 'offsets' ? offsetLines(entry) : memberLines(entry);
  return [...head, ...rows];
}

/** Removes the assignments, which the coordinator does not report while a classic group is rebalancing. */
function withoutAssignment(group: GroupView): GroupView {
  const members = group.members.map((member) => ({ ...member, assignment: [] }));
  const offsets = group.offsets
    .filter((offset) => offset.committedOffset !== null)
    .map((offset) => ({ ...offset, memberId: null }));
  return { ...group, members, offsets };
}

function stateLine({ groupId, state }: GroupView): string | null {
  if (state === 'Stable' || state === 'Dead') return null;
  return state === 'Empty'
    ? `Consumer group '${groupId}' has no active members.`
    : `Warning: Consumer group '${groupId}' is rebalancing.`;
}

function offsetLines(group: GroupView): readonly string[] {
  const rows = offsetRows(group);
  if (rows.length === 0) return [];
  const head = [
    'GROUP',
    'TOPIC',
    'PARTITION',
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
    columnWidth(rows, 6),
    columnWidth(rows, 7),
  ];
  return ['', ...[head, ...rows].map((row) => columns(row, widths))];
}

/**
 * Lists assigned partitions first, starting with the members that have the most, then unassigned partitions with
 * committed offsets.
 */
function offsetRows(group: GroupView): readonly (readonly string[])[] {
  const owners = group.members
    .filter((member) => member.assignment.length > 0)
    .sort((a, b) => b.assignment.length - a.assignment.length);
  const owned = owners.flatMap((member) => {
    const offsets = group.offsets.filter((offset) => offset.memberId === member.memberId);
    return inPrintedOrder(offsets).map((offset) =>
      offsetRow(group.groupId, offset, [member.memberId, `/${member.host}`, member.clientId]),
    );
  });
  const others = inPrintedOrder(group.offsets.filter((offset) => offset.memberId === null));
  return [...owned, ...others.map((offset) => offsetRow(group.groupId, offset, [MISSING, MISSING, MISSING]))];
}

function offsetRow(groupId: string, offset: GroupOffsetView, owner: readonly string[]): readonly string[] {
  const number = (value: number | null): string => (value === null ? MISSING : String(value));
  return [
    groupId,
    offset.topic,
    String(offset.partition),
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

function memberLines(group: GroupView): readonly string[] {
  const { members, groupId } = group;
  if (members.length === 0) return [];
  const withInstances = members.some((member) => member.groupInstanceId !== null);
  const rowOf = (member: GroupMemberView): readonly string[] => {
    const instance = withInstances ? [member.groupInstanceId ?? ''] : [];
    return [
      groupId,
      member.memberId,
      ...instance,
      `/${member.host}`,
      member.clientId,
      String(member.assignment.length),
      assignmentText(member),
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
    'ASSIGNMENT',
  ];
  const widths = head
    .slice(0, -1)
    .map((name, i) => (name === '#PARTITIONS' ? 15 : columnWidth(rows, i, name === 'GROUP-INSTANCE-ID' ? 17 : 15)));
  return ['', ...[head, ...rows].map((row) => columns(row, widths))];
}

/** Formats partition numbers grouped by topic and sorted as strings, such as `(0,1)` or `(0), (2,3)`. */
function assignmentText({ assignment }: GroupMemberView): string {
  if (assignment.length === 0) return MISSING;
  const topics = new Map<string, string[]>();
  for (const key of assignment) {
    const at = key.lastIndexOf('-');
    const partitions = topics.get(key.slice(0, at)) ?? [];
    topics.set(key.slice(0, at), [...partitions, key.slice(at + 1)]);
  }
  return [...topics.values()]
    .map((partitions) => `(${partitions.sort(byText).join(',')})`)
    .sort(byText)
    .join(', ');
}

function byText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Formats the state report. Like the real tool, it sizes the first column by the length of the coordinator address. */
function stateLines(group: GroupView, address: string): readonly string[] {
  const coordinator = `${address}  (${group.coordinator ?? -1})`;
  const widths = [Math.max(25, coordinator.length), 25, 20, 15];
  const head = ['GROUP', 'COORDINATOR (ID)', 'ASSIGNMENT-STRATEGY', 'STATE', '#MEMBERS'];
  const row = [
    group.groupId,
    coordinator,
    group.state === 'Stable' || group.protocol === 'consumer' ? (group.protocolName ?? '') : '',
    group.state,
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
