import { expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import type { TraceRecord } from '../machine/contract.ts';
import type { Command } from './command.ts';
import { checkEnteredCommand } from './commands.ts';
import type { ClusterSpec, Scenario } from './scenario.ts';
import { runnerOf } from './world-state.ts';

const WORKLOAD = { topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 10 };
const INVALID = { 'request.timeout.ms': 'soon' };
const MESSAGE = 'Invalid value soon for configuration request.timeout.ms: Not a number of type INT';
const FAILURE = { type: 'ClientStartFailed', client: 'app', error: 'ConfigException', message: MESSAGE };

const CLIENTS = [
  ['producers', 'addProducer', { ...WORKLOAD, configs: INVALID }],
  ['consumers', 'addConsumer', { topic: 'orders', group: 'g', configs: INVALID }],
  ['shareConsumers', 'addShareConsumer', { topic: 'orders', group: 'g', configs: INVALID }],
  ['processors', 'addProcessor', { topic: 'orders', outputTopic: 'out', group: 'g', producerConfigs: INVALID }],
  ['processors', 'addProcessor', { topic: 'orders', outputTopic: 'out', group: 'g', consumerConfigs: INVALID }],
] as const;

function scenarioWith(clients: Partial<ClusterSpec>): Scenario {
  const parsed = parseScenario({
    format: 1,
    name: 'start',
    title: { en: 'Start', ko: '시작' },
    seed: 1,
    cluster: {
      mode: 'kraft',
      timing: 'fast',
      epochMs: 1_700_000_000_000,
      brokers: [{ brokerId: 1 }],
      brokerConfigs: { 'offsets.topic.replication.factor': '1' },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
      producers: [],
      consumers: [],
      ...clients,
    },
    commands: [],
    claims: [],
    untilMs: 10_000,
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  return parsed.value;
}

function start(clients: Partial<ClusterSpec>): { readonly player: Player; readonly events: TraceRecord['event'][] } {
  const events: TraceRecord['event'][] = [];
  const player = newPlayer(scenarioWith(clients), {
    onTrace: ({ host, event }) => {
      if (host === 'app') events.push(event);
    },
  });
  playUntil(player, 5000);
  return { player, events };
}

test.each(CLIENTS)('a client in %s with an invalid config fails once and does nothing else', (list, _, config) => {
  const { events } = start({ [list]: [{ name: 'app', config }] });
  expect(events.slice(events.findIndex(({ type }) => type === 'ProcessStarting') + 1)).toEqual([
    FAILURE,
    { type: 'ProcessExited', code: 1, reason: 'ConfigException' },
  ]);
});

test.each(CLIENTS)('a script may add an invalid client to %s, and a form gets the error', (_, type, config) => {
  const { player, events } = start({});
  const command = { type, name: 'app', config } as Command;
  expect(checkEnteredCommand(player.world, command)).toBe(MESSAGE);
  expect(issueCommandNow(player, command)).toBeNull();
  playUntil(player, 10_000);
  expect(events.filter(({ type: traced }) => traced === 'ClientStartFailed')).toEqual([FAILURE]);
});

test.each([
  ['alterProducer', { producers: [{ name: 'app', config: { ...WORKLOAD, configs: {} } }] }],
  ['alterConsumer', { consumers: [{ name: 'app', config: { topic: 'orders', group: 'g', configs: {} } }] }],
] as const)('%s with an invalid config stops the client until the config is corrected', (type, clients) => {
  const { player, events } = start(clients);
  const status = (): string | undefined => runnerOf(player.world, 'app')?.state.process.status;
  expect(checkEnteredCommand(player.world, { type, client: 'app', configs: INVALID })).toBe(MESSAGE);
  expect(issueCommandNow(player, { type, client: 'app', configs: INVALID })).toBeNull();
  playUntil(player, 10_000);
  expect(events).toContainEqual(FAILURE);
  expect(status()).toBe('exited');
  expect(issueCommandNow(player, { type, client: 'app', configs: { 'request.timeout.ms': null } })).toBeNull();
  playUntil(player, 12_000);
  expect(status()).toBe('running');
});
