import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../../runtime/in-process/player.ts';
import { firstLook } from '../../../scenario/built-in/first-look.ts';
import { groupsOf } from '../../../projection/groups/project-groups.ts';
import type { TraceRecord } from '../../machine/contract.ts';
import type { Command } from '../../world/command.ts';

const READER: Command = {
  type: 'addConsumer',
  name: 'consumer-2',
  config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'readers' },
};

function committed(player: Player, partition: number): number | null | undefined {
  const group = groupsOf(player.world).find((one) => one.groupId === 'readers');
  return group?.offsets.find((offset) => offset.partition === partition)?.committedOffset;
}

describe('resetting group offsets', () => {
  test('fails while the group has members, then succeeds and clamps the offset to the log', () => {
    const responses: TraceRecord['event'][] = [];
    const player = newPlayer(
      { ...firstLook, commands: [{ atMs: 22_000, command: READER }] },
      {
        onTrace: ({ event }) =>
          event.type === 'CommandDone' || event.type === 'CommandRefused' ? responses.push(event) : undefined,
      },
    );
    playUntil(player, 60_000);
    expect(committed(player, 0)).toBeGreaterThan(5);
    const reset = (partition: number, to: number | 'earliest' | 'latest'): Command => ({
      type: 'resetOffsets',
      group: 'readers',
      topic: 'orders',
      partition,
      to,
    });
    issueCommandNow(player, reset(0, 'earliest'));
    playUntil(player, 70_000);
    expect(responses.at(-1)).toMatchObject({
      type: 'CommandRefused',
      error: 'Error',
      message: "Assignments can only be reset if the group 'readers' is inactive, but the current state is Stable.",
    });
    issueCommandNow(player, { type: 'stopProcess', machine: 'consumer-2' });
    playUntil(player, 80_000);
    const before = committed(player, 2);
    issueCommandNow(player, reset(0, 'earliest'));
    issueCommandNow(player, reset(1, 3));
    issueCommandNow(player, reset(2, 1_000_000));
    playUntil(player, 95_000);
    expect(responses.slice(-3).map((response) => response.type)).toEqual(['CommandDone', 'CommandDone', 'CommandDone']);
    expect([committed(player, 0), committed(player, 1)]).toEqual([0, 3]);
    expect(committed(player, 2)).toBeGreaterThanOrEqual(before ?? Infinity);
    expect(committed(player, 2)).toBeLessThan(1000);
  });
});
