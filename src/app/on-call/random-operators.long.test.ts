import { expect, test } from 'vitest';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { CAUSE_IDS } from '../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT, type Action } from '../../lessons/on-call/attempt.ts';
import { performRepair } from '../../lessons/on-call/intended-repair.ts';
import { OnCallRun } from '../../lessons/on-call/on-call-run.ts';
import { concludeRun } from '../../lessons/on-call/outcome.ts';
import { BROKERS, CLIENTS, CONSUMERS, SERVERS } from '../../lessons/on-call/shop.ts';
import type { TraceEvent } from '../../projection/view.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { createPrng, oneIn, pick, type Prng } from '../../simulation/prng.ts';
import { firstSeeds } from '../../testing/sweep/seeds.ts';
import { caseWith } from './case.test-support.ts';

const SEEDS = firstSeeds({ ci: 3, sweep: 100 });

const TOPIC_CONFIGS = [
  { 'min.insync.replicas': '1' },
  { 'min.insync.replicas': '3' },
  { 'max.message.bytes': '1048588' },
  { 'retention.ms': '-1' },
  { 'segment.bytes': '1048576' },
];
const PRODUCER_CONFIGS = [
  { acks: '1' },
  { acks: 'all', 'enable.idempotence': 'true' },
  { 'linger.ms': '50' },
  { 'compression.type': 'lz4' },
  { 'delivery.timeout.ms': '5000', 'request.timeout.ms': '3000' },
];
const CONSUMER_CONFIGS = [{ 'max.poll.records': '5' }, { 'max.poll.interval.ms': '300000' }, { 'group.id': 'other' }];

function drawActions(prng: Prng): readonly Action[] {
  const typed = (command: Command): Action => ({ type: 'terminal', line: JSON.stringify(command), command });
  const [topic, partition] = ['orders', prng.below(3)];
  const first = prng.below(3);
  const replicas = [0, 1, 2].map((i) => ((first + i) % 3) + 1).slice(0, pick(prng, [1, 2, 3, 3]));
  return pick<readonly Action[]>(prng, [
    [{ type: 'restart', machine: pick(prng, SERVERS) }],
    [{ type: 'replaceDisk', machine: pick(prng, BROKERS) }],
    [{ type: 'checkLink', from: pick(prng, ['checkout', 'b1'] as const), to: pick(prng, ['b2', 'b3'] as const) }],
    [{ type: 'rollBack', client: pick(prng, CLIENTS) }],
    [{ type: 'scale', client: pick(prng, CONSUMERS), count: prng.below(5) }],
    [{ type: 'redeploy', client: 'checkout', configs: pick(prng, PRODUCER_CONFIGS) }],
    [{ type: 'redeploy', client: pick(prng, CONSUMERS), configs: pick(prng, CONSUMER_CONFIGS) }],
    [typed({ type: 'stopProcess', machine: pick(prng, SERVERS) })],
    [typed({ type: 'alterConfig', topic, set: pick(prng, TOPIC_CONFIGS) })],
    [
      typed({ type: 'alterPartitionReassignments', topic, partition, replicas }),
      typed({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition }),
    ],
  ]);
}

/** Plays one to three random actions, among which the intended repair usually comes somewhere. */
function playRandomOperator(prng: Prng): OnCallRun {
  const run = new OnCallRun(caseWith(pick(prng, Object.values(CAUSE_IDS).flat()), prng.below(3)));
  run.open(NEW_ATTEMPT);
  const actionCount = 1 + prng.below(3);
  const repairIndex = oneIn(prng, 6) ? null : prng.below(actionCount + 1);
  for (let i = 0; i <= actionCount; i++) {
    if (i === repairIndex) performRepair(run, run.plan.cause);
    if (i < actionCount) for (const action of drawActions(prng)) run.perform(action);
    run.runUntil(run.nowMs + 1000 * prng.below(40));
  }
  return run;
}

/**
 * Replays a finished case, cuts the power of one broker and then of a second, and returns what the trace shows. It uses
 * nothing of the code that judges a repair.
 */
function failBrokers(scenario: Scenario, fromMs: number, [first, second]: readonly [string, string]) {
  let events: { readonly host: string; readonly event: TraceEvent }[] = [];
  const player = newPlayer(scenario, { unchecked: true, onTrace: (record) => events.push(record) });
  const playFor = (seconds: number) => {
    events = [];
    playUntil(player, player.world.nowUs / 1000 + 1000 * seconds);
    return events;
  };
  playUntil(player, fromMs);
  issueCommandNow(player, { type: 'powerOff', machine: first });
  // After a power cut, a client notices only when its request times out.
  const failover = playFor(60);
  const degraded = playFor(20);
  const drained = [...degraded, ...playFor(120)];
  const acknowledged = degraded.flatMap(({ event }) => (event.type === 'RecordsAcknowledged' ? event : []));
  const orders = acknowledged.flatMap(({ values }) => values);
  // The shop reads at least once. A member that asks the dead broker for its coordinator loses its session, and repeats orders.
  const countUnreadBy = (client: string) => {
    const reads = drained.flatMap(({ host, event }) =>
      host.startsWith(client) && event.type === 'RecordsConsumed' ? event.values : [],
    );
    return orders.filter((order) => !reads.includes(order)).length;
  };
  const { partitions } = clusterImage(player.world);
  issueCommandNow(player, { type: 'powerOff', machine: second });
  playFor(1);
  return {
    writtenPartitionCount: new Set(acknowledged.map(({ partition }) => partition)).size,
    failedCount: [...failover, ...drained].filter(({ event }) => event.type === 'RecordsFailed').length,
    unreadCounts: { billing: countUnreadBy('billing'), analytics: countUnreadBy('analytics') },
    isrSizes: [...new Set(partitions.map(({ isr }) => isr.length))],
    acksFromOneBroker: playFor(60).filter(({ event }) => event.type === 'RecordsAcknowledged' && event.acks !== 0)
      .length,
  };
}

const solvedSeeds: number[] = [];

test.each(SEEDS)('a case that the random operator %i solves survives the failure of a broker', (seed) => {
  const prng = createPrng(seed, 'operator');
  const run = playRandomOperator(prng);
  const { verdict, scenario, countedMs } = concludeRun(run);
  const story = `${run.plan.causeId}: ${JSON.stringify(run.steps)}`;
  expect(verdict.outcome, story).not.toBe('inconclusive');
  if (verdict.outcome !== 'passed') return;
  solvedSeeds.push(seed);
  const first = pick(prng, BROKERS);
  expect(failBrokers(scenario, countedMs, [first, first === 'b1' ? 'b2' : 'b1']), story).toEqual({
    writtenPartitionCount: 3,
    failedCount: 0,
    unreadCounts: { billing: 0, analytics: 0 },
    isrSizes: [2],
    acksFromOneBroker: 0,
  });
});

test('the random operators solve some cases, and fail others', () => {
  expect(solvedSeeds.length).toBeGreaterThan(0);
  expect(solvedSeeds.length).toBeLessThan(SEEDS.length);
});
