import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { RebalanceView } from './panel-view.ts';
import { newClientsHistory, recordClientTrace } from './clients-history.ts';
import { RecordHistory } from '../records/record-history.ts';
import { projectClients } from './project-clients.ts';

function addReader(name: string): Command {
  return {
    type: 'addConsumer',
    name,
    config: { configs: { 'auto.offset.reset': 'earliest' }, topic: 'orders', group: 'readers' },
  };
}

describe('the latest rebalance of a group', () => {
  test("reports the triggering member, the join order and each member's partitions before and after", () => {
    const memory = newClientsHistory();
    const commands = [
      { atMs: 23_000, command: addReader('consumer-2') },
      { atMs: 45_000, command: addReader('consumer-3') },
      { atMs: 70_000, command: { type: 'killProcess', machine: 'consumer-2' } as const },
    ];
    const player = newPlayer({ ...firstLook, commands }, { onTrace: (record) => recordClientTrace(memory, record) });
    const lookAt = (ms: number): RebalanceView | null => {
      playUntil(player, ms);
      return projectClients(
        player.world,
        { clients: () => memory, records: new RecordHistory(player.world) },
        { producer: null, group: 'readers', record: null },
        null,
      ).view.rebalance;
    };
    const first = lookAt(44_000);
    expect(first).toMatchObject({ reason: 'memberJoined', client: 'consumer-2' });
    expect(first?.members).toMatchObject([
      { client: 'consumer-2', isLeader: true, before: [], after: ['orders-0', 'orders-1', 'orders-2'] },
    ]);
    const second = lookAt(69_000);
    expect(second).toMatchObject({ reason: 'memberJoined', client: 'consumer-3' });
    for (const { joiningUs, joinedUs, assignedUs, before, after } of second?.members ?? []) {
      expect(joiningUs ?? Infinity).toBeLessThan(joinedUs ?? -1);
      expect(joinedUs ?? Infinity).toBeLessThan(assignedUs ?? -1);
      expect(before.length + (after?.length ?? 0)).toBeGreaterThan(0);
    }
    expect(second?.members.flatMap((member) => member.after ?? []).toSorted()).toEqual([
      'orders-0',
      'orders-1',
      'orders-2',
    ]);
    const third = lookAt(130_000);
    expect(third).toMatchObject({ reason: 'sessionExpired', client: 'consumer-2' });
    expect(third?.members).toMatchObject([
      { client: 'consumer-2', isGone: true, after: [] },
      { client: 'consumer-3', isGone: false, after: ['orders-0', 'orders-1', 'orders-2'] },
    ]);
  });
});
