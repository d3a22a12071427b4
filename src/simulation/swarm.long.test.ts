import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { rarePathsOf } from './rare-paths.ts';
import { playSwarmSeed } from './swarm.ts';
import { firstSeeds, IS_SWEEP } from '../testing/sweep/seeds.ts';

const SEED_COUNTS = { kraft: 50, zookeeper: 30 };
const FAULTS = [
  'killProcess',
  'stopProcess',
  'pauseProcess',
  'powerOff',
  'cutLink',
  'slowLink',
  'failDisk',
  'replaceDisk',
  'injectFault',
  'removeClient',
  'alterPartitionReassignments',
  'createTopic',
  'deleteTopic',
  'electLeaders',
  'sendOffsetsToTransaction',
];

describe.each(['kraft', 'zookeeper'] as const)('the swarm in %s mode', (mode) => {
  const seeds = firstSeeds({ ci: 3, sweep: SEED_COUNTS[mode] });
  const reached = new Set<string>();
  const lastOfType = new Map<string, TraceRecord>();

  test.each(seeds)('seed %i recovers from its faults and violates no invariant', (seed) => {
    const { failure, paths, player } = playSwarmSeed(seed, mode, {
      onTrace: (record) => lastOfType.set(record.event.type, record),
    });
    for (const name of [...paths, ...player.world.commands.map(({ command }) => command.type)]) reached.add(name);
    const replay = `npm run -s highwater -- seed ${seed} --mode ${mode}`;
    expect(failure && `${failure.check}: ${failure.detail}`, replay).toBeNull();
  });

  test.each(firstSeeds({ ci: 1, sweep: 10 }).map((seed) => seed + 2))(
    'seed %i with hardware keeps its queues bounded, and recovers',
    (seed) => {
      const { failure, player } = playSwarmSeed(seed, mode, { needsHardware: true });
      const replay = `npm run -s highwater -- seed ${seed} --mode ${mode} --hardware`;
      expect(failure && `${failure.check}: ${failure.detail}`, replay).toBeNull();
      expect(player.world.commands.map(({ command }) => command.type)).toContain('alterProducer');
    },
  );

  if (IS_SWEEP)
    test('the seeds use the main faults and reach at least three quarters of the rare paths', () => {
      expect(FAULTS.filter((type) => !reached.has(type))).toEqual([]);
      const paths = rarePathsOf(mode).map(({ name }) => name);
      const missed = paths.filter((name) => !reached.has(name));
      expect(missed.length, missed.join(', ')).toBeLessThanOrEqual(paths.length / 4);
    });

  test('the trace records survive JSON, which the history and saved traces use', () => {
    const records = [...lastOfType.values()];
    expect(JSON.parse(JSON.stringify(records))).toEqual(records);
  });
});
