import { expect, test } from 'vitest';
import { ordersTopic, steadyProducer, threeBrokers } from '../../scenario/format/building-blocks.ts';
import { passed, playScenario } from '../in-process/play-scenario.ts';
import { readScenario } from './read-scenario.ts';

const text = { en: 'Text', ko: '글' };
const KILL = { type: 'killProcess', machine: 'b1' };
const FILE = {
  format: 1,
  name: 'failover',
  title: text,
  seed: 1,
  cluster: threeBrokers({
    mode: 'kraft',
    topics: [ordersTopic(1)],
    producers: [{ name: 'p', config: steadyProducer(1) }],
    consumers: [],
  }),
  cues: { writing: { event: 'RecordsAcknowledged' }, elected: { after: 'writing', when: "leader('orders-0') == 2" } },
  commands: [
    { at: 'writing', command: KILL },
    { at: { event: 'LeaderElected', afterMs: 2000 }, command: { type: 'start', machine: 'b1' } },
  ],
  captions: [
    { atMs: 0, text },
    { at: { event: 'ProcessKilled' }, text },
    { at: 'elected', text },
  ],
  claims: [{ type: 'traceCount', since: 'writing', at: 'elected', event: 'LeaderElected', atLeast: 1, atMost: 1 }],
  open: 'writing',
  until: { after: 'elected', afterMs: 5000 },
};

function read(change: object, seed?: number) {
  const parsed = readScenario({ ...FILE, ...change }, seed);
  if (!parsed.ok) throw new Error(`${parsed.path} ${parsed.reason}`);
  return parsed.value;
}

test.each([1, 2])('each cue gets the time of its event in a replay of seed %i', (seed) => {
  const scenario = read({}, seed);
  let electedMs = 0;
  const run = playScenario(scenario, {
    seed,
    onTrace: ({ id, event }) => {
      if (event.type === 'LeaderElected') electedMs = Math.ceil(id.atUs / 100_000) * 100;
    },
  });
  expect(passed(run)).toBe(true);
  const { openMs = 0 } = scenario;
  expect(scenario.commands.map(({ atMs }) => atMs)).toEqual([openMs, electedMs + 2000]);
  expect(scenario.captions?.map(({ atMs }) => atMs)).toEqual([0, openMs + 100, electedMs]);
});

test('fixed times, delays and earliest times combine', () => {
  const times = [
    { atMs: 1234.5 },
    { at: { afterMs: 1000 } },
    { at: { notBeforeMs: 9000 } },
    { at: { notBeforeMs: 5 } },
  ];
  const commands = times.map((time) => ({ ...time, command: KILL }));
  const scenario = read({ cues: {}, commands, captions: [], claims: [], open: {}, until: { afterMs: 10_000 } });
  expect(scenario.commands.map(({ atMs }) => atMs)).toEqual([1234.5, 2234.5, 9000, 9000]);
});

test('a cue sees an event that follows the previous cue’s event within one polling interval', () => {
  const cues = { first: { event: 'ProcessKilled' }, second: { after: 'first', event: 'ProcessKilled' } };
  const commands = [
    { atMs: 1010, command: KILL },
    { atMs: 1020, command: { ...KILL, machine: 'b2' } },
  ];
  expect(read({ cues, commands, captions: [], claims: [], open: 'first', until: 'second' }).untilMs).toBe(1100);
});

test('a cue sees another kind of event at the instant of the previous cue’s event', () => {
  const cues = {
    ...FILE.cues,
    first: { after: 'writing', event: 'LeaderElected' },
    second: { after: 'first', event: 'BrokerFenced' },
  };
  const { openMs, untilMs } = read({ cues, open: 'first', until: 'second' });
  expect(untilMs).toBe(openMs);
});

test.each([
  [{ open: 'later' }, 'open there is no earlier entry named "later"'],
  [{ cues: { ...FILE.cues, loop: { after: 'loop' } } }, 'cues.loop there is no earlier entry'],
  [{ cues: { 1: {} } }, 'cues["1"] needs a name'],
  [{ openMs: 5 }, 'open cannot be combined with openMs'],
  [{ commands: [{ command: KILL }] }, 'commands[0].atMs is missing'],
  [{ captions: [{ at: { event: 'LeaderChosen' }, text }] }, 'captions[0].at.event "LeaderChosen"'],
  [{ captions: [{ at: { when: 'leader(' }, text }] }, 'captions[0].at.when'],
  [{ captions: [{ at: 'writing' }] }, 'captions[0].text is missing'],
  [{ claims: [7] }, 'claims[0] expected an object'],
])('%j is rejected with its place and cause', (change, message) => {
  expect(() => read(change)).toThrow(message);
});

test('a cue that never happens is reported with the rejected command before it', () => {
  const cluster = { ...FILE.cluster, zookeeperServers: 1, brokers: [{ brokerId: 5 }], topics: [], producers: [] };
  expect(() => read({ cluster, commands: [{ atMs: 1, command: KILL }] })).toThrow(
    /^cues\.writing waits for "RecordsAcknowledged", which does not happen.*killProcess was rejected/,
  );
});
