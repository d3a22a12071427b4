import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { findBottleneck } from '../../projection/load/bottleneck.ts';
import { sampleLoad } from '../../projection/load/load-sample.ts';
import { measureLoad } from '../../projection/load/measure-load.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { DEFAULT_SETTINGS, newClusterScenario } from './new-cluster.ts';
import { underLoad } from './under-load.ts';

/** Returns a function that issues commands, waits, and then measures ten seconds. */
function start(scenario: Scenario) {
  const player = newPlayer(scenario, { unchecked: true });
  let nowMs = scenario.openMs ?? 0;
  playUntil(player, nowMs);
  return (settleMs: number, ...commands: readonly Command[]) => {
    for (const command of commands) expect(issueCommand(player.world, command)).toMatchObject({ ok: true });
    playUntil(player, (nowMs += settleMs));
    const before = sampleLoad(player.world);
    playUntil(player, (nowMs += 10_000));
    const after = sampleLoad(player.world);
    expect(after.producers[0]?.counters.failed).toBe(0);
    const load = measureLoad(before, after);
    return { limit: findBottleneck(load)?.limit ?? 'none', rate: load.producers[0]?.acknowledgedPerSecond ?? 0, load };
  };
}

const alter = (change: object): Command => ({ type: 'alterProducer', client: 'producer-1', ...change });
const THREE_LEADERS: Command = {
  type: 'createPartitions',
  topic: 'orders',
  totalCount: 3,
  newReplicas: [
    [2, 3, 1],
    [3, 1, 2],
  ],
};

test.each(['kraft', 'zookeeper'] as const)(
  'the storyboard’s changes lead past every bottleneck without a failure (%s)',
  (mode) => {
    const measure = start(underLoad(mode));
    const light = measure(0);
    expect([light.limit, Math.round(light.rate)]).toEqual(['none', 3]);
    expect(measure(5000, alter({ workload: { recordsPerSecond: 60 } })).limit).toBe('requestThreads');
    expect(measure(8000, alter({ configs: { 'batch.size': '16384', 'buffer.memory': '131072' } })).limit).toBe(
      'networkOut',
    );
    expect(measure(15_000, THREE_LEADERS).limit).toBe('none');
    const gzip = alter({ workload: { recordsPerSecond: 400 }, configs: { 'compression.type': 'gzip' } });
    expect(measure(10_000, gzip).limit).toBe('producerCpu');
  },
);

test.each([
  { brokers: 1, replicationFactor: 1, minIsr: 1, partitions: 1, acks: '0' },
  { mode: 'zookeeper', brokers: 7, partitions: 24, consumers: 8, zones: 'threeZones' },
] as const)('a new cluster on small machines opens with a light load that it carries: %j', (settings) => {
  const scenario = newClusterScenario(
    { ...DEFAULT_SETTINGS, ...settings, machines: 'small' },
    { title: 'a', note: '' },
  );
  const { limit, rate, load } = start(scenario)(0);
  expect([limit, Math.round(rate), scenario.cluster.timing]).toEqual(['none', 3, 'kafka']);
  expect(Math.round(load.consumers.reduce((sum, one) => sum + one.consumedPerSecond, 0))).toBe(3);
});
