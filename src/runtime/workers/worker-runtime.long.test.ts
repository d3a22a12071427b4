import { codecsFor } from '../compression/load-codecs.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import { describe, expect, test, vi } from 'vitest';
import { hashStateToHex } from '../../engine/kernel/hash.ts';
import { checkpointRunner, type Runner } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { builtInScenario } from '../../scenario/built-in/built-in-scenarios.ts';
import { issueCommandNow, hashOf, newPlayer, playUntil } from '../in-process/player.ts';
import { StorageError } from '../storage/contract.ts';
import { Conductor, type RunFailure } from './conductor.ts';
import { serveHistory } from './history.ts';
import { MAX_UNCHECKED_SYNC_POINTS } from './history-backlog.ts';
import { loadPrograms } from './load-programs.ts';
import { spawnLocalMachine } from './local-machine.ts';
import { serveMachine } from './machine-host.ts';
import type { FromHistory, FromMachine, ToHistory, ToMachine } from './messages.ts';
import { openDevice } from './open-device.ts';
import { portPair } from './ports.test-support.ts';
import { hostRunOf, playHostRun } from '../../testing/host-runs.ts';
import { programsOf } from '../../engine/world/new-world.ts';

const scenario: Scenario = { ...(builtInScenario('first-look') as Scenario), commands: [] };

interface Live {
  readonly conductor: Conductor;
  readonly failures: RunFailure[];
  readonly journal: IssuedCommand[];
  readonly marks: number[];
  /** The hosts whose Workers were started, and those terminated, in order. */
  readonly started: string[];
  readonly ended: string[];
  /** All messages posted to any machine. */
  readonly posted: ToMachine[];
  hash(): string;
}

interface Faults {
  /** This machine boots with a wrong hash. */
  readonly corrupt?: string;
  readonly journalling?: () => Promise<void> | void;
  /** No machine boots before this resolves. */
  readonly booting?: Promise<void>;
  /** The history's answers to sync points wait for this. */
  readonly checking?: Promise<void>;
  readonly sharesThread?: boolean;
}

/** Creates the Worker runtime in this thread, with messages cloned as they are between Workers. */
function unopened({ corrupt, journalling, booting, checking, sharesThread }: Faults = {}): Live {
  const failures: RunFailure[] = [];
  const journal: IssuedCommand[] = [];
  const marks: number[] = [];
  const started: string[] = [];
  const ended: string[] = [];
  const posted: ToMachine[] = [];
  let hash = (): string => '';
  const [historyPort, historyEnd] = portPair<ToHistory, FromHistory>();
  serveHistory(
    {
      ...historyEnd,
      post: (message) =>
        checking !== undefined && message.type === 'markChecked'
          ? void checking.then(() => historyEnd.post(message))
          : historyEnd.post(message),
    },
    {
      opened: ({ world }) => {
        hash = () => world.runners.map((runner) => hashStateToHex(runner.state.lanes)).join();
      },
      traced: () => undefined,
      advanced: () => undefined,
      failed: () => undefined,
    },
    { codecs, programsOf },
  );
  const conductor = new Conductor({
    history: historyPort,
    spawn: (host) => {
      if (sharesThread === true) return spawnLocalMachine();
      const [port, end] = portPair<ToMachine, FromMachine>();
      serveMachine(end, {
        openDevice: async (boot) => {
          await booting;
          if (host === corrupt) Object.assign(boot.checkpoint.state, { lanes: { a: 1, b: 2 } });
          return openDevice(boot);
        },
        codecsFor,
        programsOf: loadPrograms,
      });
      started.push(host);
      return {
        ...port,
        post: (message, transfer) => (posted.push(message), port.post(message, transfer)),
        close: () => void ended.push(host),
      };
    },
    journal: {
      appendCommands: async (issued) => {
        await journalling?.();
        journal.push(...issued);
      },
      mark: async (mark) => void marks.push(mark.atUs),
    },
    storageOf: () => ({ kind: 'memory' }),
    syncPointIntervalUs: 1_000_000,
    failed: (failure) => failures.push(failure),
  });
  return { conductor, failures, journal, marks, started, ended, posted, hash: () => hash() };
}

const OPENING_US = 20_000_000;

async function live(seed: number, faults?: Faults): Promise<Live> {
  const run = unopened(faults);
  await run.conductor.open({ scenario, seed, commands: [], atUs: OPENING_US }, async () => undefined);
  return run;
}

/** Opens a replayed run whose machines boot when `letBoot` is called. */
async function whileBooting(seed: number, faults?: Faults): Promise<Live & { letBoot(): Promise<unknown> }> {
  let release = (): void => undefined;
  const run = unopened({ ...faults, booting: new Promise((resolve) => (release = resolve)) });
  const opened = run.conductor.open({ scenario, seed, commands: [], atUs: OPENING_US }, async () => undefined);
  await vi.waitUntil(() => run.started.length > 0);
  return { ...run, letBoot: () => (release(), opened) };
}

const COMMANDS: readonly [number, Command][] = [
  [24_000_000, { type: 'killProcess', machine: 'b1' }],
  [26_500_000, { type: 'cutLink', from: 'b2', to: 'b3' }],
  [29_000_000, { type: 'healLink', from: 'b2', to: 'b3' }],
  [30_000_000, { type: 'addBroker', brokerId: 4 }],
  [33_000_000, { type: 'start', machine: 'b1' }],
  [38_000_000, { type: 'powerOff', machine: 'zk3' }],
];
const END_US = 42_000_000;

/** Issues the commands to the Workers and to a single-threaded run, and expects the same result. */
async function expectAsInOneThread(
  run: Live,
  seed: number,
  story: readonly (readonly [atUs: number, command: Command])[],
): Promise<void> {
  const player = newPlayer(scenario, { seed });
  for (const [atUs, command] of story) {
    await run.conductor.advanceTo(atUs);
    expect(await run.conductor.command(command)).toMatchObject({ ok: true });
    playUntil(player, atUs / 1000);
    issueCommandNow(player, command);
  }
  await run.conductor.advanceTo(END_US);
  playUntil(player, END_US / 1000);
  expect(run.failures).toEqual([]);
  expect((await run.conductor.hashes()).hash).toBe(hashOf(player));
}

describe('Worker runtime', () => {
  test.each([
    { seed: 13, sharesThread: false },
    { seed: 14, sharesThread: false },
    { seed: 13, sharesThread: true },
    { seed: 14, sharesThread: true },
  ])('plays overloaded machines as one thread does (%o)', async ({ seed, sharesThread }) => {
    const run = hostRunOf(seed);
    const { conductor, failures } = unopened({ sharesThread });
    await conductor.open({ scenario: run.scenario, seed, commands: [], atUs: 0 }, async () => undefined);
    for (const { atUs, command } of run.commands) {
      await conductor.advanceTo(atUs);
      expect(await conductor.command(command)).toMatchObject({ ok: true });
    }
    const end = playHostRun(run).marks.at(-1);
    await conductor.advanceTo(end?.atUs ?? 0);
    expect(failures).toEqual([]);
    expect((await conductor.hashes()).hash).toBe(end?.hash);
  });

  test('the machines wait for a history that has fallen behind', async () => {
    const checking = Promise.withResolvers<void>();
    const { conductor, marks } = await live(1, { checking: checking.promise });
    const advancing = conductor.advanceTo(OPENING_US + 8_000_000);
    await vi.waitUntil(() => marks.length > MAX_UNCHECKED_SYNC_POINTS);
    expect(marks).toHaveLength(MAX_UNCHECKED_SYNC_POINTS + 1);
    checking.resolve();
    await advancing;
    expect(conductor.nowUs).toBe(OPENING_US + 8_000_000);
  });

  test('applies injected request faults as one thread does', async () => {
    const inject = { type: 'injectFault', api: 'Produce', topic: 'orders' } as const;
    const run = await live(3);
    await expectAsInOneThread(run, 3, [
      [24_000_000, { ...inject, action: 'error', error: 'NOT_ENOUGH_REPLICAS' }],
      [26_000_000, { ...inject, action: 'dropResponse' }],
      [28_000_000, { ...inject, action: 'delayRequest', delayMs: 900 }],
      [30_000_000, { ...inject, api: 'Fetch', action: 'delayResponse', delayMs: 900, clientId: 'b2' }],
      [32_000_000, { ...inject, api: 'Fetch', action: 'dropRequest' }],
    ]);
    expect(run.journal).toHaveLength(5);
  });

  test('matches the single-threaded hashes for any frame timing, and the history at every sync point', async () => {
    for (const seed of [3, 4]) {
      const run = await live(seed);
      let frame = 0;
      for (const [atUs, command] of COMMANDS) {
        while (run.conductor.nowUs < atUs)
          await run.conductor.advanceTo(Math.min(atUs, run.conductor.nowUs + 16_667 * (1 + (frame++ % 5)) * seed));
        expect(await run.conductor.command(command)).toMatchObject({ ok: true });
      }
      await run.conductor.advanceTo(END_US);
      await run.conductor.findNext(1);
      expect(run.failures).toEqual([]);
      expect(run.marks.length).toBeGreaterThan(15);
      expect(run.journal.map((issued) => [issued.atUs, issued.command])).toEqual(COMMANDS);

      const player = newPlayer(scenario, { seed });
      for (const [atUs, command] of COMMANDS) {
        playUntil(player, atUs / 1000);
        expect(issueCommandNow(player, command)).toBeNull();
      }
      playUntil(player, END_US / 1000);
      expect(run.hash()).toBe(player.world.runners.map((runner) => hashStateToHex(runner.state.lanes)).join());
      expect(hashOf(player)).toMatch(/^[0-9a-f]{16}$/);
    }
  });

  test('rejects an invalid command with a reason and changes nothing', async () => {
    const run = await live(1);
    expect(await run.conductor.command({ type: 'killProcess', machine: 'b9' })).toEqual({
      ok: false,
      reason: 'There is no machine named b9.',
    });
    expect((await run.conductor.command({ type: 'start', machine: 'b1' })).ok).toBe(false);
    expect(run.journal).toEqual([]);
  });

  test('stops the run if a machine diverges from the history', async () => {
    const run = await live(1, { corrupt: 'b2' });
    await run.conductor.advanceTo(23_000_000);
    await run.conductor.findNext(1);
    expect(run.failures.map((failure) => [failure.kind, failure.where])).toEqual([['divergence', 'b2']]);
  });

  test('keeps the machines consistent with the history when switching branches and back', async () => {
    const run = await live(6);
    await run.conductor.advanceTo(23_000_000);
    await run.conductor.command({ type: 'killProcess', machine: 'b1' });
    await run.conductor.advanceTo(26_000_000);
    const atHead = await run.conductor.hashes();
    const prepared: string[] = [];
    const goTo = (
      line: number,
      commands: readonly IssuedCommand[],
      atUs: number,
      trial: Command | null,
    ): ReturnType<Conductor['goTo']> =>
      run.conductor.goTo({ line, commands, atUs, trial }, async () => void prepared.push(`line ${line}`));

    expect(await goTo(1, [], 22_000_000, { type: 'start', machine: 'b1' })).toMatchObject({ ok: false });
    expect(prepared).toEqual([]);
    expect(await run.conductor.hashes()).toEqual(atHead);

    expect(await goTo(1, [], 22_000_000, { type: 'killProcess', machine: 'b3' })).toEqual({ ok: true });
    expect(await run.conductor.command({ type: 'killProcess', machine: 'b3' })).toMatchObject({
      ok: true,
      issued: { id: 0, atUs: 22_000_000 },
    });
    await run.conductor.advanceTo(26_000_000);
    const player = newPlayer(scenario, { seed: 6 });
    playUntil(player, 22_000);
    issueCommandNow(player, { type: 'killProcess', machine: 'b3' });
    playUntil(player, 26_000);
    expect((await run.conductor.hashes()).hash).toBe(hashOf(player));

    expect(await goTo(0, run.journal.slice(0, 1), 26_000_000, null)).toEqual({ ok: true });
    expect(await run.conductor.hashes()).toEqual(atHead);
    await run.conductor.advanceTo(28_000_000);
    await run.conductor.findNext(1);
    expect(run.failures).toEqual([]);
  });

  test('keeps the Worker on a kill, ends it on power-off, and starts a new one on start or disk corruption', async () => {
    const run = await live(5);
    const machines = run.started.length;
    const story: readonly [number, Command][] = [
      [22_000_000, { type: 'killProcess', machine: 'b2' }],
      [28_500_000, { type: 'powerOff', machine: 'b1' }],
      // The broker flushes this file, so it survives the power cut.
      [29_000_000, { type: 'corruptPage', machine: 'b1', path: 'replication-offset-checkpoint', page: 0, byte: 0 }],
      [31_000_000, { type: 'start', machine: 'b1' }],
      [36_000_000, { type: 'start', machine: 'b2' }],
    ];
    await expectAsInOneThread(run, 5, story);
    expect(run.started.slice(machines)).toEqual(['b1', 'b1']);
    expect(run.ended).toEqual(['b1', 'b1']);
  });

  test('starts every machine in a new Worker after a power cut of the whole cluster', async () => {
    const run = await live(5);
    const hosts = run.started.toSorted();
    await expectAsInOneThread(run, 5, [[24_000_000, { type: 'siteReload', flushSequences: {} }]]);
    expect(run.started.slice(hosts.length).toSorted()).toEqual(hosts);
  });

  test("ends a removed client's Worker and starts a new one when the name is reused", async () => {
    const run = await live(7);
    const machines = run.started.length;
    const config = { configs: {}, topic: 'orders', recordsPerSecond: 2, keyCount: 0, valueBytes: 10 };
    const story: readonly [number, Command][] = [
      [22_000_000, { type: 'removeClient', client: 'consumer-1' }],
      [26_000_000, { type: 'addProducer', name: 'consumer-1', config }],
    ];
    await expectAsInOneThread(run, 7, story);
    expect([run.ended, run.started.slice(machines)]).toEqual([['consumer-1'], ['consumer-1']]);
  });

  test('delivers the events of a command once to the machine that it adds', async () => {
    const config = { configs: {}, topic: 'orders', recordsPerSecond: 2, keyCount: 0, valueBytes: 10 };
    const run = await live(7);
    await expectAsInOneThread(run, 7, [
      [22_000_000, { type: 'addProducer', name: 'perf-producer', config, realTime: true }],
      [24_000_000, { type: 'removeClient', client: 'perf-producer' }],
    ]);
    expect(run.ended).toEqual(['perf-producer']);
  });

  test('neither delivers a command nor advances time before the command is journalled', async () => {
    const held: (() => void)[] = [];
    let holds = false;
    const run = await live(6, {
      journalling: () => (holds ? new Promise((resolve) => held.push(resolve)) : undefined),
    });
    holds = true;
    for (const command of [
      { type: 'killProcess', machine: 'b1' },
      { type: 'powerOff', machine: 'b2' },
      { type: 'addBroker', brokerId: 4 },
    ] as const) {
      const { nowUs } = run.conductor;
      run.posted.length = 0;
      const done = Promise.all([run.conductor.command(command), run.conductor.advanceTo(nowUs + 1000)]);
      // Ports deliver in microtasks, so all messages have been handled by then.
      await new Promise((resolve) => setImmediate(resolve));
      expect([held.length, run.posted, run.conductor.nowUs]).toEqual([1, [], nowUs]);
      held.pop()?.();
      await done;
      expect(run.posted).not.toEqual([]);
    }
    expect(run.failures).toEqual([]);
  });

  test('resumes from the history after a storage failure, including the command that hit it', async () => {
    let full = false;
    const journalling = (): void => {
      if (full) throw new StorageError({ kind: 'quota', message: 'no room' });
    };
    const run = await live(6, { journalling });
    await run.conductor.advanceTo(23_000_000);
    full = true;
    await expect(run.conductor.command({ type: 'killProcess', machine: 'b1' })).rejects.toThrow('no room');
    await run.conductor.advanceTo(24_000_000);
    expect(run.conductor.nowUs).toBe(23_000_000);
    expect(run.failures).toMatchObject([{ kind: 'storage', atUs: 23_000_000 }]);
    await run.conductor.restartWorkers();
    await run.conductor.advanceTo(END_US);
    const player = newPlayer(scenario, { seed: 6 });
    playUntil(player, 23_000);
    issueCommandNow(player, { type: 'killProcess', machine: 'b1' });
    playUntil(player, END_US / 1000);
    expect((await run.conductor.hashes()).hash).toBe(hashOf(player));
    expect(run.failures).toHaveLength(1);
  });
});

describe('while machines are booting', () => {
  test('time does not advance until they run', async () => {
    const run = await whileBooting(3);
    const far = run.conductor.advanceTo(30_000_000);
    expect(run.conductor.nowUs).toBe(OPENING_US);
    await Promise.all([run.letBoot(), far]);
    expect([run.conductor.nowUs, run.failures]).toEqual([30_000_000, []]);
  });

  test('holds a command and the clock until the machines have booted', async () => {
    const run = await whileBooting(3);
    const given = [run.conductor.command({ type: 'killProcess', machine: 'b1' }), run.conductor.advanceTo(21_000_000)];
    await Promise.all([run.letBoot(), ...given]);
    expect(run.journal).toMatchObject([{ atUs: OPENING_US }]);
  });
});

test('a freshly booted machine rejects an event from the past', async () => {
  const player = newPlayer(scenario);
  playUntil(player, 1000);
  const { runners, topology, nowUs: atUs } = player.world;
  const checkpoint = checkpointRunner(runners[0] as Runner);
  const [port, end] = portPair<ToMachine, FromMachine>();
  serveMachine(end, { openDevice, codecsFor, programsOf: loadPrograms });
  const answer = new Promise((resolve) =>
    port.onMessage((message) => (message.type === 'booted' ? undefined : resolve(message))),
  );
  port.post({
    type: 'boot',
    seed: scenario.seed,
    epochMs: scenario.cluster.epochMs,
    topology,
    usesZstd: false,
    atUs,
    checkpoint,
    storage: { kind: 'memory' },
  });
  const events = checkpoint.events.slice(0, 1).map((event) => ({ ...event, atUs: 1 }));
  port.post({ type: 'window', endUs: atUs + 1, packets: [], events, topology: null, usesZstd: false });
  expect(await answer).toMatchObject({ type: 'failed', message: 'expected time to go forward' });
});
