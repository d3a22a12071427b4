import { describe, expect, test } from 'vitest';
import { give, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { GroupView } from './groups-view.ts';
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

describe('groups as their coordinators have them', () => {
  test('a coordinator that is killed has a successor; in between the log tells who is in the group', () => {
    const player = played(45_000);
    const before = readers(player);
    expect(before).toMatchObject({ state: 'Stable', members: [{ clientId: 'consumer-2' }] });
    expect(give(player, { type: 'killProcess', machine: `b${before.coordinator}` })).toBeNull();
    playUntil(player, 45_500);
    const orphaned = readers(player);
    expect(orphaned.coordinator).toBeNull();
    expect(orphaned.members.map(({ memberId }) => memberId)).toEqual(before.members.map(({ memberId }) => memberId));
    playUntil(player, 75_000);
    const second = readers(player).coordinator;
    expect(second).not.toBeNull();
    expect(second).not.toBe(before.coordinator);
  });

  test('of two brokers that believe to be the coordinator the one elected later is', () => {
    const player = played(45_000);
    const { coordinator } = readers(player);
    expect(give(player, { type: 'pauseProcess', machine: `b${coordinator}` })).toBeNull();
    playUntil(player, 80_000);
    // The one that stands still has heard of nothing.
    expect(readers(player).coordinator).not.toBe(coordinator);
    expect(readers(player).coordinator).not.toBeNull();
  });

  test('what a group has not committed is its lag; a partition without a commit has none', () => {
    const player = played(45_000);
    const rate = firstLook.cluster.producers[0]?.config.recordsPerSecond ?? 0;
    const before = readers(player).lag;
    expect(give(player, { type: 'pauseConsumer', client: 'consumer-2' })).toBeNull();
    playUntil(player, 65_000);
    const { lag, offsets } = readers(player);
    expect(lag - before).toBeGreaterThan(10 * rate);
    expect(lag - before).toBeLessThanOrEqual(30 * rate);
    for (const offset of offsets) expect(offset.lag === null).toBe(offset.committedOffset === null);
  });
});
