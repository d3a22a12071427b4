import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { GroupView } from '../groups-view.ts';
import { groupsOf } from './project-groups.ts';

const READERS = { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'readers' };

function played(untilMs: number): Player {
  const player = newPlayer({
    ...firstLook,
    commands: [{ atMs: 22_000, command: { type: 'addConsumer', name: 'consumer-2', config: READERS } }],
  });
  playUntil(player, untilMs);
  return player;
}

function readers(player: Player): GroupView {
  const group = groupsOf(player.world).find(({ groupId }) => groupId === 'readers');
  if (group === undefined) throw new Error('expected the group readers');
  return group;
}

describe('group views', () => {
  test('reads the members from the log until a killed coordinator is replaced', () => {
    const player = played(45_000);
    const before = readers(player);
    expect(before).toMatchObject({ state: 'Stable', members: [{ clientId: 'consumer-2' }] });
    expect(issueCommandNow(player, { type: 'killProcess', machine: `b${before.coordinator}` })).toBeNull();
    playUntil(player, 45_500);
    const orphaned = readers(player);
    expect(orphaned.coordinator).toBeNull();
    expect(orphaned.members.map(({ memberId }) => memberId)).toEqual(before.members.map(({ memberId }) => memberId));
    playUntil(player, 75_000);
    const second = readers(player).coordinator;
    expect(second).not.toBeNull();
    expect(second).not.toBe(before.coordinator);
  });

  test('uses the most recently elected coordinator when two brokers claim the role', () => {
    const player = played(45_000);
    const { coordinator } = readers(player);
    expect(issueCommandNow(player, { type: 'pauseProcess', machine: `b${coordinator}` })).toBeNull();
    playUntil(player, 80_000);
    // The paused broker still considers itself the coordinator.
    expect(readers(player).coordinator).not.toBe(coordinator);
    expect(readers(player).coordinator).not.toBeNull();
  });

  test('computes lag from committed offsets, with none for a partition that has no commit', () => {
    const player = played(45_000);
    const rate = firstLook.cluster.producers[0]?.config.recordsPerSecond ?? 0;
    const before = readers(player).lag;
    expect(issueCommandNow(player, { type: 'pauseConsumer', client: 'consumer-2' })).toBeNull();
    playUntil(player, 65_000);
    const { lag, offsets } = readers(player);
    expect(lag - before).toBeGreaterThan(10 * rate);
    expect(lag - before).toBeLessThanOrEqual(30 * rate);
    for (const offset of offsets) expect(offset.lag === null).toBe(offset.committedOffset === null);
  });
});
