import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { groupsOf } from '../../projection/groups/project-groups.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { programOf } from '../machine/runner.ts';
import type { Command } from './command.ts';
import { runnerOf } from './world-state.ts';
import { checkEnteredCommand } from './commands.ts';

const READER = {
  type: 'addConsumer',
  name: 'consumer-2',
  config: { configs: {}, topic: 'orders', group: 'readers' },
} as const satisfies Command;

describe('altering a consumer', () => {
  test('leaves its group gracefully and returns with new configs that survive restarts', () => {
    const player = newPlayer({ ...firstLook, commands: [{ atMs: 22_000, command: READER }] });
    const group = () => groupsOf(player.world).find((one) => one.groupId === 'readers');
    playUntil(player, 45_000);
    expect(group()).toMatchObject({ state: 'Stable', protocolName: 'range' });
    const strategy = 'org.apache.kafka.clients.consumer.RoundRobinAssignor';
    const command: Command = {
      type: 'alterConsumer',
      client: 'consumer-2',
      commit: 'afterProcessing',
      configs: { 'partition.assignment.strategy': strategy },
    };
    expect(issueCommandNow(player, command)).toBeNull();
    playUntil(player, 75_000);
    expect(group()).toMatchObject({ state: 'Stable', protocolName: 'roundrobin' });
    const runner = runnerOf(player.world, 'consumer-2');
    if (runner === undefined) throw new Error('expected consumer-2');
    expect(runner.state.process.incarnation).toBe(2);
    expect(programOf(runner).config).toMatchObject({ commit: 'afterProcessing', group: 'readers' });
    expect(
      checkEnteredCommand(player.world, {
        type: 'alterConsumer',
        client: 'consumer-2',
        configs: { 'heartbeat.interval.ms': '900000' },
      }),
    ).toMatch(/session timeout/);
    expect(issueCommandNow(player, { type: 'alterConsumer', client: 'nobody' })?.reason).toBe(
      'There is no consumer named nobody.',
    );
  });

  test('switches from manual commits back to auto-commit', () => {
    const commits: Command = { ...READER, config: { ...READER.config, commit: 'afterProcessing' } };
    const player = newPlayer({ ...firstLook, commands: [{ atMs: 22_000, command: commits }] });
    const committed = () =>
      groupsOf(player.world).flatMap(({ offsets }) => offsets.map(({ committedOffset }) => committedOffset ?? 0));
    playUntil(player, 40_000);
    expect(issueCommandNow(player, { type: 'alterConsumer', client: 'consumer-2', commit: 'auto' })).toBeNull();
    playUntil(player, 55_000);
    const before = Math.max(...committed());
    playUntil(player, 70_000);
    expect(Math.max(...committed())).toBeGreaterThan(before);
  });

  test('keeps failEvery across other changes until it is cleared', () => {
    const failedAtMs: number[] = [];
    const onTrace = ({ id, event }: TraceRecord): void => {
      if (event.type === 'ProcessingFailed') failedAtMs.push(id.atUs / 1000);
    };
    const alter = (atMs: number, change: { readonly failEvery?: number; readonly processingMs?: number }) =>
      ({ atMs, command: { type: 'alterConsumer', client: 'consumer-2', ...change } }) as const;
    const commands = [
      { atMs: 22_000, command: READER },
      alter(40_000, { failEvery: 2 }),
      alter(60_000, { processingMs: 20 }),
      alter(90_000, { failEvery: 0 }),
    ];
    playUntil(newPlayer({ ...firstLook, commands }, { onTrace }), 120_000);
    const failsIn = (fromMs: number, toMs: number): boolean => failedAtMs.some((atMs) => fromMs <= atMs && atMs < toMs);
    expect([failsIn(0, 40_000), failsIn(40_000, 60_000), failsIn(65_000, 90_000), failsIn(95_000, 120_000)]).toEqual([
      false,
      true,
      true,
      false,
    ]);
  });

  test('stays down when it is stopped during the restart', () => {
    const player = newPlayer({ ...firstLook, commands: [{ atMs: 22_000, command: READER }] });
    playUntil(player, 40_000);
    expect(issueCommandNow(player, { type: 'alterConsumer', client: 'consumer-2', processingMs: 20 })).toBeNull();
    playUntil(player, 40_100);
    expect(issueCommandNow(player, { type: 'stopProcess', machine: 'consumer-2' })).toBeNull();
    playUntil(player, 60_000);
    expect(runnerOf(player.world, 'consumer-2')?.state.process).toMatchObject({ status: 'exited', incarnation: 1 });
  });
});
