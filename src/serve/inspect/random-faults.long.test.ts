import { expect, onTestFinished, test, vi } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { nextWorldEventUs } from '../../engine/world/world.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { loadCodecs } from '../../runtime/compression/load-codecs.ts';
import { EPOCH_MS, groupMemberOf, steadyProducer } from '../../scenario/format/building-blocks.ts';
import { createPrng } from '../../simulation/prng.ts';
import { toleratedFault } from '../../simulation/tolerated-faults.ts';
import { ClientMachines } from '../gateway/client-machines.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { MODES } from '../kafkajs.test-support.ts';
import { servedScenario } from '../options.ts';
import type { Cluster, ClusterDescription, GroupDescription } from '../run/api.ts';
import { ServedRun } from '../run/served-run.ts';
import { RunningCluster } from '../running-cluster.ts';
import { firstSeeds } from '../../testing/sweep/seeds.ts';

// Only the test advances time, so a seed repeats exactly.
vi.mock('node:timers/promises', () => ({ setTimeout: () => Promise.resolve() }));

const PARTITIONS = [0, 1, 2];
const FAULT_COUNT = 6;

async function startWithoutClock(mode: 'kraft' | 'zookeeper', seed: number) {
  const topics = [{ name: 'orders', partitions: PARTITIONS.length, configs: { 'min.insync.replicas': 2 } }];
  const served = servedScenario(
    { mode, seed, controllers: 3, topics, brokerConfigs: { 'auto.create.topics.enable': false } },
    null,
  );
  const member = groupMemberOf('orders', 'billing');
  const configs = { ...member.configs, 'auto.commit.interval.ms': '200', 'request.timeout.ms': '1000' };
  const clients = {
    producers: [{ name: 'shop', config: { ...steadyProducer(12), configs: { 'request.timeout.ms': '1000' } } }],
    consumers: [{ name: 'biller', config: { ...member, configs } }],
  };
  const run = new ServedRun(
    { ...served, cluster: { ...served.cluster, ...clients, epochMs: EPOCH_MS, idSeed: seed } },
    await loadCodecs(),
  );
  onTestFinished(() => run.stop());
  vi.spyOn(run, 'wallUs').mockReturnValue(0);
  const gateway = {
    brokerIds: [1, 2, 3],
    observers: [],
    addressOf: () => ({ host: 'localhost', port: 1 }),
    clients: new ClientMachines(run, 1),
  };
  return { run, cluster: new RunningCluster(run, gateway as unknown as Gateway) };
}

/** What the clients have been acknowledged, by partition. */
interface Acknowledged {
  endOffsets: number[];
  commits: number[];
}

function expectTrueGroup(group: GroupDescription, { endOffsets, commits }: Acknowledged) {
  if (group.state === 'Unknown') return expect(group.lag).toBeNull();
  const committed = PARTITIONS.map((i) => group.offsets.find(({ partition }) => partition === i)?.committedOffset ?? 0);
  expect(PARTITIONS.filter((i) => Number(committed[i]) < Number(commits[i]))).toEqual([]);
  const unread = PARTITIONS.reduce((sum, i) => sum + Math.max(0, Number(endOffsets[i]) - Number(committed[i])), 0);
  expect(group.lag ?? Infinity).toBeGreaterThanOrEqual(unread);
}

/** Calls every inspection method. Each result must cover what was acknowledged before the call. */
function inspect({ run, cluster }: { run: ServedRun; cluster: Cluster }, before: Acknowledged) {
  const expectRunning = (id: number) => expect(runnerOf(run.world, `b${id}`)?.state.process.status).toBe('running');
  const expectTrueCluster = ({ topics, groups, isComplete }: ClusterDescription) => {
    for (const { partition, highWatermark, logEndOffset } of topics[0]?.partitions ?? [])
      expect(Math.min(highWatermark ?? Infinity, logEndOffset ?? Infinity)).toBeGreaterThanOrEqual(
        Number(before.endOffsets[partition]),
      );
    for (const group of groups) expectTrueGroup(group, before);
    expect(!isComplete || (topics.length === 1 && groups.length === 1)).toBe(true);
  };
  return [
    cluster.describe().then(expectTrueCluster),
    cluster.waitFor((all) => typeof all.groups[0]?.lag === 'number' && all).then(expectTrueCluster),
    cluster.describeGroup('billing').then((group) => {
      expectRunning(Number(group.coordinator));
      expectTrueGroup(group, before);
    }),
    cluster.coordinatorOf('billing').then(expectRunning),
    cluster.violations().then((violations) => expect(violations).toEqual([])),
    ...PARTITIONS.flatMap((partition) => [
      cluster.leaderOf('orders', partition).then(expectRunning),
      cluster
        .readRecords('orders', partition)
        .then(({ length }) => expect(length).toBeGreaterThanOrEqual(Number(before.endOffsets[partition]))),
    ]),
  ];
}

test.each(MODES.flatMap((mode) => firstSeeds({ ci: 1, sweep: 3 }).map((seed) => ({ mode, seed }))))(
  'inspection during random faults never contradicts an acknowledgement ($mode, seed $seed)',
  async ({ mode, seed }) => {
    const served = await startWithoutClock(mode, seed);
    const { run } = served;
    const { world } = run;
    const acknowledged: Acknowledged = { endOffsets: [0, 0, 0], commits: [0, 0, 0] };
    const seen = new Set<string>();
    run.subscribe({
      trace: ({ event }) => {
        seen.add(event.type);
        if (event.type === 'RecordsAcknowledged')
          acknowledged.endOffsets[event.partition] = event.baseOffset + event.recordCount;
        if (event.type === 'OffsetsCommitted')
          for (const { partition, offset } of event.offsets) acknowledged.commits[partition] = offset;
      },
    });
    const runToEvent = (type: string, maxUs: number) => {
      const untilUs = world.nowUs + maxUs;
      for (seen.clear(); !seen.has(type) && world.nowUs < untilUs;) run.runTo(nextWorldEventUs(world) + 1);
    };
    const results: Promise<PromiseSettledResult<unknown>[]>[] = [];
    const inspectFor = async (durationUs: number) => {
      for (const untilUs = world.nowUs + durationUs; world.nowUs < untilUs;) {
        runToEvent('BecameLeader', 400_000);
        results.push(Promise.allSettled(inspect(served, structuredClone(acknowledged))));
        for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
      }
    };

    const prng = createPrng(seed, 'inspection');
    run.runTo(5_000_000);
    for (let count = 0; count < FAULT_COUNT; count++) {
      // Right after an acknowledgement, the followers do not know the high watermark yet.
      runToEvent('RecordsAcknowledged', 5_000_000);
      const fault = required(toleratedFault(world, prng), 'a cluster that has recovered');
      for (const command of fault.commands) run.issue(command);
      await inspectFor(4_000_000);
      for (const command of fault.undo) run.issue(command);
      await inspectFor(4_000_000);
    }
    const settled = Promise.all(results);
    await inspectFor(2_000_000);
    run.stop();
    expect(
      (await settled)
        .flat()
        .filter(({ status }) => status === 'rejected')
        .slice(0, 1),
    ).toEqual([]);
    expect(Math.min(...acknowledged.commits)).toBeGreaterThan(20);
  },
);
