import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeGroup, type GroupReport } from './describe-group.ts';
import type { GroupMemberView, GroupOffsetView, GroupView } from '../groups-view.ts';

const RECORDED = readFileSync(new URL('../../testing/goldens/cli/groups.txt', import.meta.url), 'utf8');
const UUIDS = ['11111111-1111-4111-8111-111111111111', '22222222-2222-4222-8222-222222222222'];

/** Returns the real tool's recorded output for the command line that ends with `command`. */
function recorded(command: string): readonly string[] {
  const lines = RECORDED.split('\n');
  const start = lines.findIndex((line) => line.startsWith('$ ') && line.endsWith(command));
  const end = lines.findIndex((line, i) => i > start && line.startsWith('$ '));
  return lines.slice(start + 1, end - 1);
}

function member(n: number, assignment: readonly string[]): GroupMemberView {
  const memberId = `console-consumer-${UUIDS[n]}`;
  return {
    memberId,
    clientId: 'console-consumer',
    host: '127.0.0.1',
    groupInstanceId: null,
    isLeader: n === 0,
    waitsFor: null,
    assignment,
  };
}

function offset(
  partition: number,
  end: number,
  committedOffset: number | null,
  memberId: string | null,
): GroupOffsetView {
  const lag = committedOffset === null ? null : end - committedOffset;
  return { key: `shop-${partition}`, topic: 'shop', partition, committedOffset, logEndOffset: end, lag, memberId };
}

const MEMBERS = [member(0, ['shop-0', 'shop-1']), member(1, ['shop-2', 'shop-3'])];
const BILLING: GroupView = {
  groupId: 'billing',
  coordinator: 2,
  partition: 4,
  protocol: 'classic',
  state: 'Stable',
  generationId: 1,
  protocolName: 'range',
  members: MEMBERS,
  offsets: [12, 18, 0, 0].map((end, partition) =>
    offset(partition, end, null, MEMBERS[partition >> 1]?.memberId ?? null),
  ),
  lag: 0,
};
const LEFT: GroupView = {
  ...BILLING,
  state: 'Empty',
  members: [],
  offsets: [12, 18, 0, 0].map((end, partition) => offset(partition, end, end, null)),
};

function printed(group: GroupView, report: GroupReport): readonly string[] {
  return describeGroup('billing', group, report, '127.0.0.1:9092').map((line) =>
    line.replace(UUIDS[0] ?? '', '<uuid-1>').replace(UUIDS[1] ?? '', '<uuid-2>'),
  );
}

describe('kafka-consumer-groups --describe output', () => {
  it('matches the real tool for offsets, members and state', () => {
    expect(printed(BILLING, 'offsets')).toEqual(recorded('--describe --group billing'));
    expect(printed(BILLING, 'members')).toEqual(recorded('--members --verbose'));
    expect(printed(BILLING, 'state')).toEqual(recorded('--state'));
  });

  it('matches the real tool for an empty group and an unknown group', () => {
    expect(printed(LEFT, 'offsets')).toEqual(recorded('(no member left)'));
    expect(describeGroup('nobody', null, 'offsets', '')).toEqual(recorded('--group nobody'));
  });
});
