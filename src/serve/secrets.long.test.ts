import { readFileSync, writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { runCli } from '../cli/cli.ts';
import { configTable } from '../engine/configs/config-tables.ts';
import { createTopicsRequest } from '../engine/protocol/generated/create-topics-request.ts';
import type { Command } from '../engine/world/command.ts';
import type { ClusterMode, Scenario } from '../engine/world/scenario.ts';
import { manualProducer } from '../scenario/format/building-blocks.ts';
import { decodeLink, encodeLink } from '../scenario/links/link.ts';
import { runOfScenario } from '../app/files/parse-import.ts';
import { applicationScenario } from '../testing/application-run.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { serveCluster } from './cluster.ts';
import { AttachedPage } from './control/attached-page.ts';
import { HistoryWindow, WINDOW_LIMITS } from './control/history-window.ts';
import { MODES } from './kafkajs.test-support.ts';
import { parseClusterOptions } from './options.ts';
import { closed, connectTo, exchange, rawRequest } from './raw-socket.test-support.ts';
import { plainData } from './run/parse-options.ts';

const CANARY = 'sesame';
const PASSWORDS = [...configTable('broker', '3.9'), ...configTable('broker', '4.4')]
  .filter(({ type }) => type === 'PASSWORD')
  .map(({ name }) => name);
const KEY_PASSWORD = 'listener.name.plaintext.ssl.key.password';
const SECRETS = { [KEY_PASSWORD]: CANARY, 'vault.token': CANARY };

/** Generates a config with the canary: a password, an unknown config, or a password behind a wrong separator. */
const secretConfig = fc
  .tuple(fc.constantFrom('', 'listener.name.plaintext.'), fc.constantFrom(...PASSWORDS), fc.string())
  .chain(([prefix, password, text]) =>
    fc.constantFrom(
      { name: prefix + password, value: CANARY + text },
      { name: `${prefix}plugin.${text}`, value: CANARY },
      { name: `${prefix}${password}:${CANARY}`, value: '=' },
      { name: `${prefix}ssl.keystore.location`, value: `/keys,${prefix}${password}=${CANARY}` },
    ),
  );

function commandsWith(configs: Record<string, string>): Command[] {
  return [
    ...['set', 'append', 'subtract'].map((field): Command => ({ type: 'alterConfig', broker: 1, [field]: configs })),
    { type: 'createTopic', topic: 't', partitionCount: 1, replicationFactor: 1, configs },
    { type: 'alterProducer', client: 'p', configs },
  ];
}

function scenarioWithSecrets(mode: ClusterMode, atMs: number): Scenario {
  const producers = [{ name: 'p', config: manualProducer('orders', SECRETS) }];
  return {
    ...applicationScenario({ mode, brokerConfigs: SECRETS, producers, consumers: [] }),
    commands: commandsWith(SECRETS).map((command) => ({ atMs, command })),
    untilMs: 40_000,
  };
}

async function cli(...args: string[]): Promise<string> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  await runCli(args, { out: print, err: print });
  return lines.join('\n');
}

test.each(MODES)(
  'in %s mode, no secret reaches the state, the log or the recording, which still replays',
  async (mode) => {
    const record = temporaryPath('run.jsonl');
    const outputs: unknown[] = [];
    const log = (output: unknown): void => void outputs.push(output);
    const brokerConfigs = Object.fromEntries(PASSWORDS.map((name) => [name, CANARY]));
    const { cluster, run } = await serveCluster(
      { record, log, brokerConfigs },
      { scenario: scenarioWithSecrets(mode, 900) },
    );
    onTestFinished(() => cluster.stop());
    const address = cluster.bootstrapServers.join();
    const window = new HistoryWindow(run, WINDOW_LIMITS);
    const page = new AttachedPage(
      { run, window, bootstrapServers: () => [], securityProtocol: 'PLAINTEXT' },
      { send: log, fail: (error) => expect.fail(String(error)) },
    );
    const resource = fc.constantFrom([4, '1'], [4, ''], [2, 'orders'], [8, '1'], [16, 'metrics'], [32, 'group']);
    const samples = await fc.sample(fc.tuple(secretConfig, resource, fc.nat()), { seed: 1, numRuns: 20 });
    for (const [config, [resourceType, resourceName], n] of samples) {
      const configs = [{ ...config, configOperation: n % 4 }];
      const alteration = { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
      const topics = [{ name: 't', numPartitions: 1, replicationFactor: 1, assignments: [], configs }];
      const responses = [
        await exchange(address, 'AlterConfigs', n % 3, alteration),
        await exchange(address, 'IncrementalAlterConfigs', n % 2, alteration),
        await exchange(address, 'CreateTopics', 2 + (n % 6), createTopicsRequest({ topics })),
      ];
      expect(responses).not.toContain(null);
      const table = { [config.name]: config.value };
      for (const command of commandsWith(table)) page.receive({ type: 'command', request: n, command });
      log([responses, await cluster.createTopic({ name: 't', configs: table }).catch(String)]);
    }
    const socket = await connectTo(address);
    await closed(socket.end(rawRequest(36, 0, [0, 0, 0, CANARY.length, ...Buffer.from(CANARY)])));
    await cluster.stop();

    const recording = readFileSync(record, 'utf8');
    const frames = [...recording.matchAll(/"frame":"(.*?)"/g)].map(([, frame = '']) => atob(frame));
    expect(frames).toHaveLength(60);
    const replay = await cli('run', record, '--trace');
    expect(replay).toContain('The trace hash matches the recording.');
    const requests = await cli('run', record, '--requests');
    const states = run.world.runners.map(({ state }) => state);
    expect(serialize(states).includes(KEY_PASSWORD)).toBe(true);
    const places = Object.entries({ outputs, recording, frames, replay, requests, states });
    expect(places.filter(([, data]) => hasCanary(data)).map(([place]) => place)).toEqual([]);
  },
);

/** Searches all texts and bytes in a value. V8 serializes a text in one of two encodings. */
function hasCanary(data: unknown): boolean {
  return (['latin1', 'utf16le'] as const).some((encoding) => serialize(data).includes(Buffer.from(CANARY, encoding)));
}

test.each([
  `ssl.key.password=${CANARY}`,
  { brokerConfigs: `ssl.key.password=${CANARY}` },
  { brokerConfigs: [`ssl.key.password=${CANARY}`] },
  { topics: [{ name: 't', configs: `token=${CANARY}` }] },
  { saslUsers: `alice:${CANARY}` },
  { saslUsers: { alice: () => 'sesame' } },
  { tls: CANARY },
])('the error for the options %j does not quote the secret', (options) => {
  expect(() => parseClusterOptions(structuredClone(plainData(options)))).toThrow(/^(?!.*sesame)/s);
});

test('a link holds no secret', () => {
  const encoded = encodeLink(runOfScenario(scenarioWithSecrets('kraft', 20_000), 0));
  const shared = JSON.stringify(encoded.ok && decodeLink(encoded.link));
  expect(shared).toContain(KEY_PASSWORD);
  expect(shared).not.toContain(CANARY);
});

test.each(['export --compose --at 40s', 'run --trace', 'import'])(
  '%s prints no secret of a scenario file',
  async (line) => {
    const path = temporaryPath('scenario.json');
    writeFileSync(path, JSON.stringify(scenarioWithSecrets('kraft', 20_000)));
    const output = await cli(...line.split(' '), path);
    expect(output).toContain(KEY_PASSWORD);
    expect(output.split('\n').filter(hasCanary)).toEqual([]);
  },
);
