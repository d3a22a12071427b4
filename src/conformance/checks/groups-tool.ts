import { describeGroup } from '../../projection/groups/describe-group.ts';
import type { GroupMemberView, GroupOffsetView, GroupView } from '../../projection/groups-view.ts';
import { EMPTY_VIEW, type PartitionView } from '../../projection/view.ts';
import { runTool } from '../../kafka-tools/commands/run-tool.ts';
import { BadInput, runCheck, type Checker } from '../checker.ts';
import { recordedCommands, type RecordedCommand } from './recorded-commands.ts';

/** The recording has placeholders for the UUIDs in member ids, but the column widths reflect the real ids. */
const UUID_NAME = /<uuid-(\d+)>/g;
const UUID = /0000000(\d)-0000-4000-8000-000000000000/g;

/**
 * Rebuilds groups from recorded `kafka-consumer-groups` tables and checks that we print the same. Kafka 3.9.1's
 * `--reset-offsets` table has no line breaks, but ours does.
 */
export const groupsToolChecker: Checker = {
  knows: (path) => /(^|\/)cli\/groups\.txt$/.test(path),
  check(file, report) {
    const commands = recordedCommands(new TextDecoder().decode(file.bytes));
    if (commands.length === 0) throw new BadInput('no line begins with "$ "');
    let group: GroupView | null = null;
    for (const command of commands) {
      group = groupAt(command, group);
      const known = group;
      runCheck(report, `line ${command.line} (${command.typed[0]})`, () => {
        const expected = command.printed.join('\n').trimEnd();
        const found = printedOf(command, known).replace(UUID, '<uuid-$1>').trimEnd();
        return found === expected ? null : `expected ${JSON.stringify(expected)}, got ${JSON.stringify(found)}`;
      });
    }
  },
};

function printedOf({ typed: [line = ''], printed }: RecordedCommand, group: GroupView | null): string {
  if (!line.includes('--reset-offsets')) {
    const coordinator = / (\S+:\d+) {2}\(/.exec(printed.join('\n'))?.[1] ?? '';
    const report = line.includes('--members') ? 'members' : line.includes('--state') ? 'state' : 'offsets';
    const groupId = optionOf(line, 'group');
    return describeGroup(groupId, group?.groupId === groupId ? group : null, report, coordinator).join('\n');
  }
  const offsets = group?.offsets ?? [];
  const replicas = offsets.map(({ key, logEndOffset }) => ({
    key,
    logStartOffset: 0,
    highWatermark: logEndOffset ?? 0,
  }));
  const leader = { brokerId: LEADER, host: '', rack: null, process: 'running' as const, replicas };
  const view = {
    ...EMPTY_VIEW,
    groups: group === null ? [] : [group],
    partitions: offsets.map(partitionOf),
    brokers: [leader],
  };
  const run = runTool(line, { bootstrapServer: '', brokerIds: [], time: '', view });
  run?.next();
  const step = run?.next({ ok: true, text: '' });
  if (step?.done !== true) throw new BadInput('a dry run asks the cluster only whether it answers');
  const [before, ...rows] = step.value;
  return `${before}\n${rows.join('')}`;
}

/** One broker leads all partitions, because the recording does not name the leaders. */
const LEADER = 1;

function partitionOf({ key, topic, partition }: GroupOffsetView): PartitionView {
  return {
    key,
    topic,
    partition,
    replicas: [],
    adding: [],
    removing: [],
    leader: LEADER,
    leaderEpoch: 0,
    isr: [],
    partitionEpoch: 0,
  };
}

/** Returns the group at the time of `command`, based on its latest offsets table and any later reports. */
function groupAt({ typed: [line = ''], printed }: RecordedCommand, before: GroupView | null): GroupView | null {
  const rows = printed.slice(printed.findIndex((text) => text.startsWith('GROUP ')) + 1).map((row) => row.split(/ +/));
  if (line.includes('--state') && before !== null)
    return {
      ...before,
      coordinator: Number(/\((\d+)\)/.exec(printed.join('\n'))?.[1]),
      protocolName: rows[0]?.[3] ?? null,
    };
  if (!line.endsWith(`--describe --group ${before?.groupId ?? optionOf(line, 'group')}`) || rows.length === 0)
    return before;
  const offsets = rows.map(offsetOf).sort((a, b) => a.partition - b.partition);
  return {
    groupId: optionOf(line, 'group'),
    coordinator: null,
    partition: 0,
    protocol: 'classic',
    state: printed.some((text) => text.includes('no active members')) ? 'Empty' : 'Stable',
    generationId: 1,
    protocolName: null,
    members: membersOf(rows, offsets),
    offsets,
    lag: 0,
  };
}

function optionOf(line: string, name: string): string {
  return new RegExp(`--${name} (\\S+)`).exec(line)?.[1] ?? '';
}

function offsetOf([, topic = '', partition, committed, end, lag, memberId = '-']: readonly string[]): GroupOffsetView {
  const number = (text: string | undefined): number | null =>
    text === undefined || text === '-' ? null : Number(text);
  return {
    key: `${topic}-${partition}`,
    topic,
    partition: Number(partition),
    committedOffset: number(committed),
    logEndOffset: number(end),
    lag: number(lag),
    memberId: memberId === '-' ? null : withUuid(memberId),
  };
}

function withUuid(memberId: string): string {
  return memberId.replace(UUID_NAME, '0000000$1-0000-4000-8000-000000000000');
}

function membersOf(
  rows: readonly (readonly string[])[],
  offsets: readonly GroupOffsetView[],
): readonly GroupMemberView[] {
  const members = new Map<string, GroupMemberView>();
  for (const [, , , , , , id = '-', host = '', clientId = ''] of rows) {
    if (id === '-') continue;
    const memberId = withUuid(id);
    const assignment = offsets.filter((offset) => offset.memberId === memberId).map((offset) => offset.key);
    members.set(memberId, {
      memberId,
      clientId,
      host: host.slice(1),
      groupInstanceId: null,
      isLeader: false,
      waitsFor: null,
      assignment,
    });
  }
  return [...members.values()];
}
