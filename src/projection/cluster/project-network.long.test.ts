import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { dockerScenario, type DockerBroker } from '../../testing/docker-cluster.ts';
import { logMessagesOf } from '../logs/log-table.ts';
import { connectionOf } from '../network-view.ts';
import { projectNetwork } from './project-network.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';

const ONE = 'PLAINTEXT://:9092';
const TWO = `${ONE},HOST://:29092`;

const single = (advertised: string, more: Partial<DockerBroker> = {}): DockerBroker => ({
  listeners: ONE,
  advertised: `PLAINTEXT://${advertised}`,
  ports: ['9092:9092'],
  ...more,
});
const sound = (id: number): DockerBroker => ({
  listeners: TWO,
  advertised: `PLAINTEXT://kafka${id}:9092,HOST://localhost:${9091 + id}`,
  ports: [`${9091 + id}:29092`],
});

function play(scenario: Scenario) {
  const [log, served] = [[] as string[], new Set<string>()];
  const player = newPlayer(scenario, {
    onTrace: (record, world) => {
      const { event, host } = record;
      if (event.type === 'RecordsAcknowledged') served.add(`${host} ${event.partition}`);
      for (const { text, details } of logMessagesOf(record, world)) log.push(`${host} ${text} ${details.join()}`);
    },
  });
  const wait = (ms: number) => playUntil(player, player.world.nowUs / 1000 + ms);
  wait(40_000);
  return {
    player,
    log,
    served,
    wait,
    issue: (command: Command) => issueCommandNow(player, command)?.reason ?? null,
    clients: () => projectNetwork(player.world)?.clients.map((one) => one.problem?.kind ?? connectionOf(one)),
    isrSizes: () =>
      clusterImage(player.world).partitions.flatMap(({ topic, isr }) => (topic === 'orders' ? isr.length : [])),
  };
}

function change(brokers: readonly DockerBroker[]): Command {
  const changes = brokers.map(({ listeners, advertised = null, ports = [] }, i) => ({
    machine: `b${i + 1}`,
    ports,
    configs: { listeners, 'advertised.listeners': advertised },
  }));
  return { type: 'configureNetwork', changes };
}

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test.each<[string, DockerBroker[], string[], RegExp]>([
    [
      'a container’s name',
      [single('kafka1:9092')],
      ['unknownHost', 'connected'],
      /^producer .*UnknownHostException: kafka1/,
    ],
    [
      'the default name',
      [{ listeners: ONE, ports: ['9092:9092'] }],
      ['unknownHost', 'connected'],
      /UnknownHostException: [\da-f]{12}/,
    ],
    [
      'localhost',
      [single('localhost:9092')],
      ['connected', 'ownContainer'],
      /^consumer .*node 1 .*could not be established/,
    ],
    [
      'no published port',
      [single('kafka1:9092', { ports: [] })],
      ['notPublished', 'connected'],
      /^producer .*node -1 /,
    ],
    [
      'a listener on localhost',
      [single('localhost:9092', { listeners: 'PLAINTEXT://localhost:9092' })],
      ['otherInterface', 'otherInterface'],
      /^consumer .*node -1 /,
    ],
    [
      'another network',
      [{ ...sound(1), networks: ['other'] }],
      ['connected', 'unknownHost'],
      /^consumer .*No resolvable bootstrap urls/,
    ],
    ['an advertised 0.0.0.0', [single('0.0.0.0:9092')], ['brokerDown', 'brokerDown'], /^b1 .*nonroutable meta-address/],
  ])('with %s, the host and a container meet these results and log the cause', (_, brokers, results, line) => {
    const run = play(dockerScenario(mode, brokers));
    expect(run.clients()).toEqual(results);
    expect(run.log).toContainEqual(expect.stringMatching(line));
    expect(run.served.size > 0).toBe(results[0] === 'connected');
  });

  test.each<[string, DockerBroker]>([
    ['wrongBroker', { ...sound(2), advertised: 'PLAINTEXT://kafka2:9092,HOST://127.0.0.1:9092' }],
    ['missingListener', single('kafka2:9092', { ports: [] })],
  ])('%s keeps the host from writing to the second leader', (kind, second) => {
    const run = play(dockerScenario(mode, [sound(1), second]));
    expect(run.clients()).toEqual([kind, 'connected']);
    expect(run.served).not.toContain('producer 1');
  });

  test('a member of a group finds its coordinator through its own listener', () => {
    const scenario = dockerScenario(mode, [sound(1)], { host: 'localhost:9092', container: 'localhost:9092' });
    const network =
      scenario.cluster.network?.map((one) =>
        one.machine === 'consumer' ? { machine: one.machine, configs: one.configs } : one,
      ) ?? [];
    const consumers = [{ name: 'consumer', config: { topic: 'orders', group: 'billing', configs: {} } }];
    expect(play({ ...scenario, cluster: { ...scenario.cluster, network, consumers } }).clients()).toEqual([
      'connected',
      'connected',
    ]);
  });

  test('any settings break no invariant, and sound ones repair the cluster', async () => {
    const address = fc
      .tuple(fc.constantFrom('kafka1', 'kafka2', 'localhost'), fc.constantFrom(9092, 29_092, 9093))
      .map((parts) => parts.join(':'));
    const broker = fc.record({
      listeners: fc.constantFrom(TWO, TWO, TWO, ONE, `${ONE},HOST://localhost:29092`),
      advertised: fc.tuple(address, address).map(([inside, outside]) => `PLAINTEXT://${inside},HOST://${outside}`),
      ports: fc.subarray(['9092:29092', '9093:9092']),
    });
    await fc.assert(
      fc.property(broker, broker, fc.constantFrom(0, 700, 30_000), (first, second, waitMs) => {
        const run = play(dockerScenario(mode, [sound(1), sound(2)]));
        expect(run.issue(change([first, second]))).toBeNull();
        run.wait(waitMs);
        expect(run.issue(change([sound(1), sound(2)]))).toBeNull();
        run.wait(90_000);
        expect(run.player.checker.checkerState.violations).toEqual([]);
        expect([run.clients(), run.isrSizes()]).toEqual([
          ['connected', 'connected'],
          [2, 2],
        ]);
      }),
      { seed: 60, numRuns: seedCount({ ci: 6, sweep: 20 }) },
    );
  });
});

test('followers that are told localhost fetch from themselves and leave the ISR', () => {
  const brokers = [1, 2].map((id) => ({
    ...sound(id),
    advertised: `PLAINTEXT://localhost:9092,HOST://localhost:${9091 + id}`,
  }));
  const run = play(dockerScenario('kraft', brokers));
  expect(run.isrSizes()).toEqual([1, 1]);
  expect(projectNetwork(run.player.world)?.brokers.map(({ problem }) => problem?.kind)).toEqual([
    'wrongBroker',
    'wrongBroker',
  ]);
});

test.each<[Command, string]>([
  [{ type: 'configureNetwork', changes: [{ machine: 'b7' }] }, 'no machine named b7'],
  [{ type: 'configureNetwork', changes: [{ machine: 'producer', configs: { acks: '1' } }] }, 'and not acks'],
  [{ type: 'addBroker', brokerId: 2 }, 'would have no listeners'],
])('%j is rejected with its cause', (command, reason) => {
  expect(play(dockerScenario('kraft', [sound(1)])).issue(command)).toContain(reason);
});
