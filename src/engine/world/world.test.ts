import { describe, expect, test } from 'vitest';
import type { FileTree } from '../kernel/files.ts';
import { digestOf } from '../../testing/world-digest.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { validateProfile, timingProfile } from './timing-profile.ts';
import { checkpointWorld, issueCommand, restoreWorld, runUntil, traceHash } from './world.ts';
import { newWorld } from './new-world.ts';
import { runnerOf, type World } from './world-state.ts';

const SCENARIO: Scenario = {
  format: 1,
  name: 'world-test',
  title: { en: 'A world', ko: '세계' },
  seed: 5,
  cluster: {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }, { brokerId: 2 }],
    brokerConfigs: {},
    timing: 'kafka',
    epochMs: 1_700_000_000_000,
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2 }],
    producers: [
      { name: 'p', config: { configs: {}, topic: 'orders', recordsPerSecond: 5, keyCount: 2, valueBytes: 10 } },
    ],
    consumers: [],
  },
  commands: [],
  claims: [],
  untilMs: 20_000,
};

function worldAt(atUs: number): World {
  const world = newWorld(SCENARIO);
  runUntil(world, atUs, {});
  return world;
}

function rejectionOf(world: World, command: Command): string | null {
  const outcome = issueCommand(world, command);
  return outcome.ok ? null : outcome.reason;
}

describe('commands', () => {
  test.each<[string, Command]>([
    ['a machine that is not there', { type: 'killProcess', machine: 'b9' }],
    ['start of what runs', { type: 'start', machine: 'b1' }],
    ['resume of what is not paused', { type: 'resumeProcess', machine: 'b1' }],
    ['a link to itself', { type: 'cutLink', from: 'b1', to: 'b1' }],
    ['heal of a link that is whole', { type: 'healLink', from: 'b1', to: 'b2' }],
    ['a broker id that is taken', { type: 'addBroker', brokerId: 2 }],
    ['a client name that is taken', { type: 'addConsumer', name: 'p', config: { configs: {}, topic: 'orders' } }],
    [
      'records through what is no producer',
      { type: 'produce', client: 'b1', topic: 'orders', key: null, value: 'x', partition: null } as unknown as Command,
    ],
  ])('rejects %s with a sentence and changes nothing', (_, command) => {
    const world = worldAt(5_000_000);
    const [hash, count] = [traceHash(world), world.runners.length];
    expect(rejectionOf(world, command)).toMatch(/\w+ .*\w[.]?$/);
    expect([traceHash(world), world.runners.length, world.commands.length]).toEqual([hash, count, 0]);
  });

  test('rejects killing a dead process but allows starting it', () => {
    const world = worldAt(5_000_000);
    expect(rejectionOf(world, { type: 'killProcess', machine: 'b2' })).toBeNull();
    runUntil(world, 5_100_000, {});
    expect(rejectionOf(world, { type: 'killProcess', machine: 'b2' })).toMatch(/b2/);
    expect(rejectionOf(world, { type: 'start', machine: 'b2' })).toBeNull();
    runUntil(world, 60_000_000, {});
    expect(runnerOf(world, 'b2')?.state.process.status).toBe('running');
  });
});

describe('order and time', () => {
  test('gives the same hash for any window boundaries', () => {
    const uncut = worldAt(8_000_000);
    const cut = newWorld(SCENARIO);
    let n = 0;
    runUntil(cut, 8_000_000, {}, (from, to) => from + 1 + ((n++ * 7919) % Math.max(1, to - from)));
    expect(traceHash(cut)).toBe(traceHash(uncut));
    expect(n).toBeGreaterThan(100);
  });

  test('emits traces in order of time, rank and step', () => {
    const world = newWorld(SCENARIO);
    const emitted: { atUs: number; rank: number; step: number }[] = [];
    runUntil(world, 6_000_000, { trace: ({ id }) => emitted.push({ atUs: id.atUs, rank: id.machine, step: id.step }) });
    const sorted = emitted.toSorted((a, b) => a.atUs - b.atUs || a.rank - b.rank || a.step - b.step);
    expect(emitted.length).toBeGreaterThan(50);
    expect(emitted).toEqual(sorted);
  });

  test('shares unchanged state between checkpoints', () => {
    const objectsIn = (value: unknown, found = new Set<unknown>()): Set<unknown> => {
      if (typeof value !== 'object' || value === null || found.has(value)) return found;
      found.add(value);
      if (!ArrayBuffer.isView(value)) for (const part of Object.values(value)) objectsIn(part, found);
      return found;
    };
    const world = worldAt(6_000_000);
    const earlier = objectsIn(checkpointWorld(world).runners.map(({ state }) => state));
    runUntil(world, 7_000_000);
    const later = [...objectsIn(checkpointWorld(world).runners.map(({ state }) => state))];
    const sharedCount = later.filter((part) => earlier.has(part)).length;
    expect(sharedCount).toBeLessThan(later.length);
    expect(sharedCount).toBeGreaterThan(later.length / 2);
  });

  test('reaches the same states from a checkpoint without mutating it', () => {
    const world = worldAt(6_000_000);
    const checkpoint = checkpointWorld(world);
    runUntil(world, 7_000_000);
    issueCommand(world, { type: 'killProcess', machine: 'b1' });
    runUntil(world, 9_000_000);
    const again = restoreWorld(world, checkpoint);
    expect(again.nowUs).toBe(6_000_000);
    runUntil(again, 7_000_000);
    expect(again.commands).toEqual([]);
    issueCommand(again, { type: 'killProcess', machine: 'b1' });
    runUntil(again, 9_000_000);
    expect(traceHash(again)).toBe(traceHash(world));
    expect(again.runners.map(({ state }) => digestOf(state))).toEqual(
      world.runners.map(({ state }) => digestOf(state)),
    );
  });

  test('restores each device to the named flush, or its latest state, on a page reload', () => {
    const world = worldAt(6_000_000);
    const device = (host: string): FileTree | undefined => runnerOf(world, host)?.state.disk.device;
    const b1 = { flushSequence: runnerOf(world, 'b1')?.state.disk.flushSequence ?? -1, device: device('b1') };
    runUntil(world, 8_000_000);
    const last = device('b2');
    expect(device('b1')).not.toEqual(b1.device);
    expect(issueCommand(world, { type: 'siteReload', flushSequences: { b1: b1.flushSequence } }).ok).toBe(true);
    runUntil(world, 8_000_001);
    expect([device('b1'), device('b2')]).toEqual([b1.device, last]);
    // The brokers can register once their old ZooKeeper sessions have expired.
    runUntil(world, 70_000_000);
    expect(['b1', 'b2', 'zk1', 'p'].map((host) => runnerOf(world, host)?.state.process.status)).toEqual([
      'running',
      'running',
      'running',
      'running',
    ]);
  });

  test('keeps a broker off until its start time', () => {
    const brokers = [{ brokerId: 1 }, { brokerId: 2, startMs: 3000 }];
    const world = newWorld({ ...SCENARIO, cluster: { ...SCENARIO.cluster, brokers } });
    const processes = (): unknown[] => ['b1', 'b2'].map((host) => runnerOf(world, host)?.state.process.status);
    runUntil(world, 3_000_000);
    expect(processes()).toEqual(['running', 'off']);
    runUntil(world, 5_000_000);
    expect(processes()).toEqual(['running', 'running']);
  });

  test('accepts both timing profiles and rejects a session shorter than its round trips', () => {
    for (const name of ['classroom', 'kafka'] as const) expect(validateProfile(timingProfile(name))).toEqual([]);
    const bad = {
      ...timingProfile('classroom'),
      brokerConfigs: { ...timingProfile('classroom').brokerConfigs, 'zookeeper.session.timeout.ms': '900' },
    };
    expect(validateProfile(bad)).toContain('zookeeper.session.timeout.ms within 2 to 20 ticks');
  });
});
