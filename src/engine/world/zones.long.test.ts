import { describe, expect, test } from 'vitest';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { DEFAULT_SETTINGS, newClusterScenario, type ClusterSettings } from '../../scenario/built-in/new-cluster.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { readCommand } from '../../scenario/links/readable-command.ts';
import { writeCommand } from '../../scenario/links/write-command.ts';
import { defaultLink } from '../machine/network.ts';
import type { Command } from './command.ts';
import { newWorld } from './new-world.ts';
import type { ZoneAction } from './zone-spec.ts';
import { linksOf } from '../../projection/links.ts';
import { explain } from '../../projection/why/explain.ts';

const scenarioWith = (settings: Partial<ClusterSettings>) =>
  newClusterScenario({ ...DEFAULT_SETTINGS, partitions: 1, ...settings }, { title: 'Zones', note: '' });
const THREE = scenarioWith({ zones: 'threeZones' });
const booted = EvaluatedRun.start(THREE, 1, 50_000_000);
const zone = (action: ZoneAction, rack: string): Command => ({ type: 'zone', rack, action });

function after(start: EvaluatedRun, seconds: number, ...commands: readonly Command[]): EvaluatedRun {
  const run = start.fork();
  for (const command of commands) {
    run.give(command);
    run.runTo(run.nowUs + seconds * 1_000_000);
  }
  return run;
}
const read = (run: EvaluatedRun, expression: string) => run.read([expression])[expression];

describe.each(['kraft', 'zookeeper'] as const)('with %s', (mode) => {
  test.each([
    ['twoZones', false],
    ['tieBreaker', true],
  ] as const)('the layout %s keeps its quorum and writes without zone a: %s', (zones, survives) => {
    const start = EvaluatedRun.start(scenarioWith({ mode, zones, brokers: 4, replicationFactor: 4 }), 1, 33_000_000);
    for (const [fault, repair] of [
      ['powerOff', 'start'],
      ['isolate', 'reconnect'],
    ] as const) {
      const failed = after(start, 40, zone(fault, 'a'));
      expect(read(failed, 'quorum() && acceptsWrites("orders-0") && leader("orders-0") > 2'), fault).toBe(survives);
      expect(read(after(failed, 60, zone(repair, 'a')), '[size(isr("orders-0")), lost()]'), repair).toEqual([4, 0]);
    }
  });
});

test('only a link between two zones has the extra latency', () => {
  const { topology } = newWorld({ ...THREE, cluster: { ...THREE.cluster, crossZoneLatencyMs: 7 } });
  const latencyUs = (from: string, to: string) =>
    defaultLink(topology, topology.hosts.indexOf(from), topology.hosts.indexOf(to)).latencyUs;
  expect(['b1', 'b2'].map((broker) => latencyUs('producer-1', broker) - latencyUs('admin', broker))).toEqual([0, 7000]);
});

test('an isolated zone stays so when another is reconnected or a client is added', () => {
  const run = after(booted, 1, zone('isolate', 'a'), zone('isolate', 'b'), zone('reconnect', 'a'), {
    type: 'addConsumer',
    name: 'late',
    config: consumerOf('orders'),
  });
  expect(read(run, '[zone("a"), zone("b"), isCut("b2", "c102"), isCut("late", "b1"), isCut("late", "b2")]')).toEqual([
    'on',
    'isolated',
    false,
    false,
    true,
  ]);
});

test('a zone’s failure is one event, which Why? traces to its command', () => {
  const run = after(booted, 0.001, zone('powerOff', 'a'));
  const [entry, ...others] = run.view().events.filter(({ atUs }) => atUs === booted.nowUs);
  expect([entry?.event, others]).toEqual([{ type: 'ZoneFailed', rack: 'a', action: 'powerOff' }, []]);
  expect(JSON.stringify(explain(run.shown.explanationContext(), { kind: 'event', id: entry?.id ?? -1 }))).toContain(
    '"type":"zone"',
  );
});

test('each record crosses zones twice for replication, and once for a client outside the leader’s zone', () => {
  const run = after(booted, 8, { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0 } });
  const sent = after(run, 4, {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: 0,
    key: null,
    value: 'x'.repeat(500),
  });
  const perSecond = (Number(read(sent, 'bytes("orders-0", 1)')) - Number(read(run, 'bytes("orders-0", 1)'))) / 5;
  const leader = read(sent, 'leader("orders-0")');
  expect(sent.view().crossZoneTraffic.find(({ topic }) => topic === 'orders')).toMatchObject({
    replication: 2 * perSecond,
    producers: leader === 1 ? 0 : perSecond,
    consumers: leader === 3 ? 0 : perSecond,
  });
});

test('a wrong zone or rack gets an error that names it, and a link holds the command', () => {
  expect(after(booted, 0, zone('start', 'd'), zone('reconnect', 'a')).rejections.map(({ reason }) => reason)).toEqual([
    'There is no zone named d. The zones are a, b, c.',
    'Zone a is not isolated.',
  ]);
  expect(parseScenario({ ...THREE, cluster: { ...THREE.cluster, zookeeperRacks: ['a'] } })).toMatchObject({
    path: 'cluster.zookeeperRacks',
  });
  expect(readCommand(writeCommand(zone('isolate', 'eu 1/a')) ?? '', 0)).toEqual(zone('isolate', 'eu 1/a'));
});

test('the latency between zones is not shown as a fault', () => {
  const { world } = booted.shown.line;
  expect(linksOf(world)).toEqual([]);
});
