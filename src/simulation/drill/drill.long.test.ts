import { describe, expect, test } from 'vitest';
import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import { DEFAULT_SETTINGS, newClusterScenario, type ClusterSettings } from '../../scenario/built-in/new-cluster.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { newGuaranteeRun } from '../counterexample.ts';
import type { DrillRow } from './drill-result.ts';
import { drillTable } from './drill-table.ts';
import { prepareDrill } from './drill.ts';
import { builtInScenario } from '../../scenario/built-in/built-in-scenarios.ts';

function clusterOf(settings: Partial<ClusterSettings>, more: Partial<ClusterSpec> = {}): Scenario {
  const scenario = newClusterScenario({ ...DEFAULT_SETTINGS, ...settings }, { title: 'Test', note: '' });
  // Clients outside the zones outlive every failure, so they can witness it.
  const { producers, consumers } = scenario.cluster;
  const clients = {
    producers: producers.map(({ name, config }) => ({ name, config })),
    consumers: consumers.map(({ name, config }) => ({ name, config })),
  };
  return { ...scenario, cluster: { ...scenario.cluster, ...clients, ...more } };
}

function rowsOf(scenario: Scenario): readonly DrillRow[] {
  const { plan, play } = prepareDrill(scenario);
  const rows = plan.failures.map((_, index) => play(index));
  for (const language of ['en', 'ko'] as const)
    for (const { row, ...texts } of drillTable(plan, rows, language).rows) {
      expect(JSON.stringify(texts)).not.toMatch(/undefined|NaN|null/);
      expect(parseScenario(row.scenario).ok).toBe(true);
    }
  return rows;
}

const failedOf = (rows: readonly DrillRow[]) =>
  rows.filter(({ survived }) => !survived).map(({ kind, target, cause }) => `${kind} ${target}: ${cause.kind}`);

/** Replays a row's failure without its repair, and returns what its clients still achieve long after the failure. */
function witness({ scenario }: DrillRow) {
  const run = newGuaranteeRun({ ...scenario, commands: scenario.commands.slice(0, 1) });
  run.advance(scenario.untilMs + 40_000);
  const [written, read] = [new Set<number>(), new Set<number>()];
  let commits = false;
  run.watcher = ({ event }) => {
    if (event.type === 'RecordsAcknowledged') written.add(event.partition);
    if (event.type === 'RecordsConsumed') read.add(event.partition);
    commits ||= event.type === 'OffsetsCommitted';
  };
  run.advance(scenario.untilMs + 80_000);
  return { writes: written.size === 3, reads: read.size === 3, commits };
}

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test('three zones survive everything, and the clients agree', () => {
    const rows = rowsOf(clusterOf({ mode, zones: 'threeZones' }));
    expect([rows.length, failedOf(rows)]).toEqual([10, []]);
    expect(rows[0]?.writes).toMatchObject([{ topic: 'orders', resumed: true }]);
    expect(rows[3]).toMatchObject({ writes: [], reads: [], commits: [], cause: { kind: 'quorumKept' } });
    expect(witness(rows[7] ?? expect.unreachable())).toEqual({ writes: true, reads: true, commits: true });
  });

  test('two zones do not survive the loss of the one with the majority', () => {
    const scenario = clusterOf({ mode, zones: 'twoZones', brokers: 4, replicationFactor: 4 });
    const rows = rowsOf(scenario);
    expect(failedOf(rows)).toEqual(['zone a: quorumLost']);
    // With ZooKeeper, a leader that comes back without its page cache can still be the leader. The seed decides whether it is.
    const failed = rows.findIndex(({ survived }) => !survived);
    const losesRecords = (seed: number): boolean => prepareDrill({ ...scenario, seed }).play(failed).lostRecords;
    const hasLost = rows.some(({ lostRecords }) => lostRecords) || [2, 3, 4, 5, 6, 7, 8].some(losesRecords);
    expect(hasLost).toBe(mode === 'zookeeper');
    expect(witness(rows.find(({ survived }) => !survived) ?? expect.unreachable()).writes).toBe(false);
  });

  test('one replica of the offsets stops the commits of the group that the row names', () => {
    const rows = rowsOf(clusterOf({ mode }, { brokerConfigs: { 'offsets.topic.replication.factor': '1' } }));
    const brokers = rows.filter(({ kind }) => kind === 'broker');
    expect(brokers.flatMap(({ stoppedGroups }) => stoppedGroups)).toEqual(['readers']);
    for (const row of brokers)
      expect(witness(row)).toMatchObject({ writes: true, commits: row.stoppedGroups.length === 0 });
    expect(rows.at(-1)).toMatchObject({ survived: false, cause: { kind: 'noReplica', groups: ['readers'] } });
  });

  test.each(['all', '1'] as const)('min ISR 3 stops writes or reads with acks=%s', (acks) => {
    const row = prepareDrill(clusterOf({ mode, minIsr: 3, acks })).play(0);
    expect(row).toMatchObject({ survived: false, cause: { kind: 'belowMinIsr', isrSize: 2, minIsr: 3 } });
    expect([row.writes[0]?.resumed, row.reads[0]?.resumed]).toEqual([acks === '1', acks === 'all']);
    expect(witness(row)).toMatchObject({ writes: acks === '1', reads: false });
  });

  const alone = (brokerConfigs: ClusterSpec['brokerConfigs']): Scenario =>
    clusterOf(
      { mode, brokers: 1, zookeeperServers: 1, replicationFactor: 1, minIsr: 1 },
      { brokers: [{ brokerId: 1, rack: 'a' }], brokerConfigs, consumers: [] },
    );

  test('a single machine in a zone loses its unflushed records', () => {
    const rows = rowsOf(alone({ 'offsets.topic.replication.factor': '1' }));
    expect(failedOf(rows)).toEqual(['broker 1: noReplica', 'zone a: noReplica', 'rolling-restart null: noReplica']);
    expect(rows.map(({ lostRecords }) => lostRecords)).toEqual([false, false, true, false]);
  });

  test('a single broker has no offsets topic by default, so the baseline fails and no failure is played', () => {
    const { plan, play } = prepareDrill(alone({}));
    expect(plan.baseline).toMatchObject({ survived: false, cause: { kind: 'noOffsetsTopic' } });
    expect(play(1)).toMatchObject({ kind: 'controller', survived: false, isPlayed: false });
  });
});

describe('the set-up of a drill', () => {
  const kraft = (more: Partial<ClusterSpec>): Scenario => clusterOf({ mode: 'kraft' }, { timing: 'fast', ...more });

  function firstRowOf(scenario: Scenario) {
    const { plan, play } = prepareDrill(scenario);
    const { rows, assumptions } = drillTable(plan, [play(0)], 'en');
    return { ...rows[1], baseline: rows[0], assumptions };
  }

  test.each<Partial<ClusterSpec>>([
    { brokers: [1, 2, 3].map((brokerId) => ({ brokerId, startMs: (brokerId - 1) * 100_000 })) },
    { controllers: [{ nodeId: 101 }, { nodeId: 102 }, { nodeId: 103, startMs: 200_000 }] },
  ])('waits for nodes that start late (%#)', (nodes) => {
    expect(failedOf(rowsOf(kraft(nodes)))).toEqual([]);
  });

  test('neither blames a sound cluster for the overtaken first batches of its new producer, nor waits for them', () => {
    const settings = { ...DEFAULT_SETTINGS, brokers: 6, zones: 'threeZones', partitions: 100 } as const;
    const scenario = newClusterScenario(settings, { title: 'Test', note: '' });
    const row = prepareDrill({ ...scenario, cluster: { ...scenario.cluster, timing: 'kafka' } }).play(10);
    expect(row).toMatchObject({ target: 'b', survived: true });
    // Those batches expire after the default delivery.timeout.ms of two minutes.
    expect(row.scenario.untilMs).toBeLessThan(120_000);
  });

  test('keeps a reassignment to an added broker', () => {
    const row = prepareDrill(builtInScenario('add-a-broker') ?? expect.unreachable()).play(3);
    expect(row).toMatchObject({ target: 4, writes: [{ topic: 'orders', resumed: true }] });
  });

  test('waits for the state topic of a share group', () => {
    const brokerConfigs = {
      'offsets.topic.num.partitions': '3',
      'share.coordinator.state.topic.num.partitions': '3',
      'share.coordinator.state.topic.replication.factor': '1',
    };
    const shareConsumers = [{ name: 'worker', config: { topic: 'orders', group: 'packing', configs: {} } }];
    const { cause } = firstRowOf(kraft({ timing: 'kafka', brokerConfigs, shareConsumers }));
    expect(cause).toContain('of share groups, has its only replica on broker 1');
  });

  test('does not pass a cluster with a topic that cannot be created', () => {
    const topics = [...kraft({}).cluster.topics, { topic: 'wide', partitionCount: 1, replicationFactor: 5 }];
    const { row, baseline } = firstRowOf(kraft({ topics }));
    expect(row?.survived).toBe(false);
    expect(baseline?.cause).toContain('Topic wide cannot be created, because it has replication factor 5');
    expect(baseline?.cells[1]?.text).toMatch(/^Stop: wide/);
  });

  test('names the servers that no zone takes down', () => {
    const brokers = ['a', 'a', 'b'].map((rack, i) => ({ brokerId: i + 1, rack }));
    expect(firstRowOf(kraft({ brokers })).assumptions[0]).toContain('every zone: c101, c102, c103.');
  });
});
