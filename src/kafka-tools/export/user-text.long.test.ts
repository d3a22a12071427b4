import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { runOfScenario } from '../../app/files/parse-import.ts';
import { runCli } from '../../cli/cli.ts';
import { viewAt } from '../../cli/cluster-report.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { newPlayer } from '../../runtime/in-process/player.ts';
import { traceLine } from '../../runtime/in-process/run-trace.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker, steadyProducer } from '../../scenario/format/building-blocks.ts';
import { parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { scenarioText } from '../../scenario/links/exported-scenario.ts';
import { userText } from '../../testing/user-text.ts';
import { composeFile } from './compose-file.ts';
import { realClusterOf } from './real-cluster.ts';

const SEEDED = { seed: 33, numRuns: 150 };

type Services = Readonly<Record<string, { readonly command: readonly string[]; readonly ports?: readonly string[] }>>;

/** Parses a compose file, which must have no character that a YAML 1.1 parser rejects or takes for a line break. */
function servicesOf(text: string): Services {
  expect(text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cs}\u2028\u2029\uFEFF\uFFFE\uFFFF]/u);
  return (parse(text) as { readonly services: Services }).services;
}

/** Applies Compose's substitution to a value, which must not refer to a variable. */
function substitute(value = ''): string {
  expect(value.replaceAll('$$', '')).not.toContain('$');
  return value.replaceAll('$$', '$');
}

/** Returns the arguments that bash passes to the tools in a service's script. */
function argumentsOf(service: Services[string] | undefined): string[] {
  const script = substitute(service?.command[2]).replaceAll(/\/opt\/kafka\/bin\/\S+/g, String.raw`printf '%s\0'`);
  // Bash would read the user's .bashrc, because Node connects its input to a socket.
  return execFileSync('bash', ['--norc', '-c', script], { encoding: 'utf8' }).split('\0');
}

test('the compose file passes any text to the tools unchanged, and gains no service from it', async () => {
  await fc.assert(
    fc.property(userText, (text) => {
      const services = servicesOf(
        composeFile({
          title: text,
          zookeeperServers: 1,
          brokers: [{ brokerId: 1, rack: text }],
          brokerConfigs: { custom: text },
          dynamicConfigs: [],
          topics: [{ topic: 'a', configs: { custom: text }, assignment: [[1]] }],
          producers: [],
          consumers: [{ name: text, config: { configs: { 'client.id': text }, topic: 'a', group: text } }],
          omissions: [text],
        }),
      );
      const expected = text.replaceAll(/[\0\p{Cs}]/gu, '\uFFFD');
      expect(Object.keys(services)).toEqual(['zk1', 'b1', 'topics', expect.stringMatching(/^[a-z0-9][a-z0-9_-]*$/)]);
      expect(services['b1']?.command.map(substitute)).toEqual(
        expect.arrayContaining([`broker.rack=${expected}`, `custom=${expected}`]),
      );
      expect(argumentsOf(services['topics']).slice(-3)).toEqual(['--config', `custom=${expected}`, '']);
      expect(argumentsOf(Object.values(services)[3]).slice(4)).toEqual([
        '--group',
        expected,
        '--consumer-property',
        `client.id=${expected}`,
        '',
      ]);
    }),
    SEEDED,
  );
});

test('a scenario file and a trace line parse back to the same text', async () => {
  const reread = (text: string): string => new TextDecoder().decode(new TextEncoder().encode(text));
  await fc.assert(
    fc.property(userText, (text) => {
      const scenario = { ...firstLook, title: { en: text, ko: text } };
      expect(parseScenarioText(reread(scenarioText(scenario)))).toEqual({ ok: true, value: scenario });
      const line = traceLine({ id: { atUs: 0, machine: 0, step: 0 }, host: text, event: { type: 'PoweredOn' } });
      expect([line.trimEnd().split(/[\r\n]/).length, JSON.parse(reread(line))]).toMatchObject([1, { host: text }]);
    }),
    SEEDED,
  );
});

test('export --compose keeps a carriage return in a group name as text, and binds ports to loopback', async () => {
  const path = fileURLToPath(new URL('../../testing/cases/export/compose-cr-in-group.json', import.meta.url));
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await runCli(['export', path, '--compose'], { out: print, err: print })).toBe(0);
  const services = servicesOf(lines.join('\n'));
  expect(Object.keys(services).join(' ')).toBe('zk1 zk2 zk3 b1 b2 b3 topics producer-1 consumer-1');
  expect(argumentsOf(services['consumer-1'])).toContain('g\r  extra:\r    image: from-a-group-name\r#');
  expect(Object.values(services).flatMap(({ ports = [] }) => ports)).toEqual(
    [29_001, 29_002, 29_003].map((port) => `127.0.0.1:${port}:${port}`),
  );
});

test('the compose file sizes internal topics to one broker and notes each setting that it omits', () => {
  const scenario: Scenario = {
    ...firstLook,
    cluster: oneBroker({
      brokerConfigs: { 'log.dirs': '../../up,/data' },
      features: { fencesLeaderEpochs: false },
      topics: [],
      producers: [
        { name: 'p', config: { ...steadyProducer(2), keySkew: 1, randomPadding: true } },
        // This rate needs the performance test, which sends random letters anyway.
        { name: 'fast', config: { ...steadyProducer(50), randomPadding: true } },
      ],
      consumers: [{ name: 'c', config: { configs: {}, topic: 'a', failEvery: 3 } }],
    }),
    commands: [{ atMs: 5000, command: { type: 'killProcess', machine: 'b1' } }],
  };
  const text = composeFile(realClusterOf(runOfScenario(scenario, 0), viewAt(newPlayer(scenario), 0)));
  expect(servicesOf(text)['b1']?.command).toEqual(
    expect.arrayContaining([
      'offsets.topic.replication.factor=1',
      'transaction.state.log.replication.factor=1',
      'transaction.state.log.min.isr=1',
      'log.dirs=/var/lib/kafka/data/disk-1,/var/lib/kafka/data/disk-2',
    ]),
  );
  expect([...text.matchAll(/# omitted, [^:]*: (.*)/gi)].map(([, setting]) => setting)).toEqual([
    'log.dirs of all brokers.',
    'the feature fencesLeaderEpochs=false.',
    'killProcess.',
    'keySkew',
    'randomPadding',
    'failEvery',
  ]);
});

test('the start script of a KRaft node passes any text to the server unchanged', async () => {
  await fc.assert(
    fc.property(userText, (text) => {
      const quorum = { clusterId: 'id', isDynamic: false, controllers: [{ nodeId: 1, host: 'b1', directoryId: 'id' }] };
      const cluster = {
        title: '',
        zookeeperServers: 0,
        quorum,
        dynamicConfigs: [],
        topics: [],
        producers: [],
        consumers: [],
      };
      const { b1 } = servicesOf(
        composeFile({ ...cluster, brokers: [{ brokerId: 1, rack: text }], brokerConfigs: { custom: text } }),
      );
      // The properties file is not written, so that the test leaves nothing behind.
      const command = b1?.command.map((word) => word.replace(/^cat > \S+/m, ':')) ?? [];
      const expected = text.replaceAll(/[\0\p{Cs}]/gu, '\uFFFD');
      expect(argumentsOf({ ...b1, command })).toEqual(
        expect.arrayContaining([`broker.rack=${expected}`, `custom=${expected}`]),
      );
    }),
    SEEDED,
  );
});
