import { describe, expect, test } from 'vitest';
import { issueCommandNow, hashOf, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { consumerOf, producerOf } from '../../projection/clients/project-machines.ts';
import { groupsOf } from '../../projection/groups/project-groups.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import { isRemoved } from './client-machines.ts';
import { runnerOf } from './world-state.ts';

const READER = {
  type: 'addConsumer',
  name: 'consumer-2',
  config: { configs: {}, topic: 'orders', group: 'readers' },
} as const satisfies Command;

function started(): { readonly player: Player; readonly events: (TraceRecord['event'] & { readonly host: string })[] } {
  const events: (TraceRecord['event'] & { readonly host: string })[] = [];
  const scenario = { ...firstLook, commands: [{ atMs: 22_000, command: READER }] };
  const player = newPlayer(scenario, { onTrace: ({ host, event }) => void events.push({ ...event, host }) });
  playUntil(player, 40_000);
  return { player, events };
}

function clientsOf(player: Player): string[] {
  return player.world.runners
    .flatMap((runner) => [...producerOf(runner, 'running'), ...consumerOf(runner, 'running')])
    .map(({ host }) => host);
}

describe('removing a client', () => {
  test('closes it gracefully so that its group rebalances immediately', () => {
    const { player, events } = started();
    expect(groupsOf(player.world)).toMatchObject([{ groupId: 'readers', members: [{ clientId: 'consumer-2' }] }]);
    expect(issueCommandNow(player, { type: 'removeClient', client: 'consumer-2' })).toBeNull();
    expect(issueCommandNow(player, { type: 'removeClient', client: 'producer-1' })).toBeNull();
    playUntil(player, 45_000);
    expect(groupsOf(player.world)).toMatchObject([{ groupId: 'readers', state: 'Empty', members: [] }]);
    expect(clientsOf(player)).toEqual(['consumer-1']);
    expect(events.flatMap((event) => (event.type === 'MachineRetired' ? [event.host] : [])).toSorted()).toEqual([
      'consumer-2',
      'producer-1',
    ]);
    expect(events.some((event) => event.type === 'PoweredOff' || event.type === 'RecordsFailed')).toBe(false);
    for (const command of [
      { type: 'start', machine: 'producer-1' },
      { type: 'cutLink', from: 'b1', to: 'producer-1' },
    ] as const)
      expect(issueCommandNow(player, command)?.reason).toBe('There is no machine named producer-1.');
    expect(issueCommandNow(player, { type: 'removeClient', client: 'producer-1' })?.reason).toBe(
      'There is no producer or consumer named producer-1.',
    );
    expect(issueCommandNow(player, { type: 'beginTransaction', client: 'producer-1' })?.reason).toBe(
      'There is no producer named producer-1.',
    );
    expect(issueCommandNow(player, { type: 'removeClient', client: 'b1' })?.reason).toBe(
      'There is no producer or consumer named b1.',
    );
  });

  test('kills a paused client and does not restore it on a page reload', () => {
    const { player } = started();
    issueCommandNow(player, { type: 'pauseProcess', machine: 'consumer-2' });
    issueCommandNow(player, { type: 'removeClient', client: 'consumer-2' });
    playUntil(player, 40_001);
    const runner = runnerOf(player.world, 'consumer-2');
    expect(runner !== undefined && isRemoved(runner)).toBe(true);
    issueCommandNow(player, { type: 'siteReload', flushSequences: {} });
    playUntil(player, 70_000);
    expect(clientsOf(player)).toEqual(['producer-1', 'consumer-1']);
    expect(runner?.state.process.incarnation).toBe(1);
  });

  test('frees its name for a new client of any kind with healthy links', () => {
    const { player } = started();
    issueCommandNow(player, { type: 'cutLink', from: 'consumer-2', to: 'b1' });
    issueCommandNow(player, { type: 'removeClient', client: 'consumer-2' });
    // It cannot reach b1 to leave the group, so close() has to time out after `request.timeout.ms`.
    playUntil(player, player.world.nowUs / 1000 + 7000);
    expect(issueCommandNow(player, READER)?.reason).toBe('consumer-2 is still closing.');
    playUntil(player, 75_000);
    const machines = player.world.runners.length;
    const config = { configs: {}, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 10 };
    expect(issueCommandNow(player, { type: 'addProducer', name: 'consumer-2', config })).toBeNull();
    playUntil(player, 85_000);
    expect(player.world.runners.length).toBe(machines);
    const producers = player.world.runners.flatMap((runner) => producerOf(runner, 'running'));
    expect(producers.find(({ host }) => host === 'consumer-2')?.acknowledgedCount).toBeGreaterThan(3);
    expect(player.world.runners.some(({ state }) => JSON.stringify(state.links).includes('"cut":true'))).toBe(false);
    expect(hashOf(player)).toMatch(/^[0-9a-f]{16}$/);
  });
});
