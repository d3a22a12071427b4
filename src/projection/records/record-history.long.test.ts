import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { storedRecords } from '../../testing/learners/application-oracle.ts';
import { Oracle } from '../../testing/learners/oracle.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';
import { builtInForMode } from '../../scenario/built-in/built-in.ts';
import { presenceOf } from './batch.ts';
import { trailAt } from './fate.ts';
import { ENTRY_LIMITS, INPUTS_PER_EVICTION, RecordHistory } from './record-history.ts';
import { RecordRun, withProducers } from './records.test-support.ts';
import { duplicatesBefore } from './retries.ts';
import type { IssuedProduce } from './sent-records.ts';

const PLAIN = { 'enable.idempotence': 'false' } as const;
const BROKERS = ['b1', 'b2', 'b3'] as const;
/** A command for a machine of the other mode is rejected. */
const SERVERS = [...BROKERS, 'c101', 'c102', 'c103', 'zk1', 'zk2', 'zk3'];
const PRODUCERS = ['producer-1', 'producer-2'] as const;
const KILL_LEADER: Command = { type: 'killProcess', machine: 'b1' };

describe('the fate of a record', () => {
  test('with acks=0 is lost when its request reaches a killed leader, and not before', () => {
    const run = new RecordRun(withProducers(defaultCluster, { acks: '0', ...PLAIN }));
    const sent = run.send('gone');
    while (run.trailOf(sent).attempts.length === 0) run.wait(5);
    run.issue(KILL_LEADER);
    run.wait(10);
    expect(run.trailOf(sent)).toMatchObject({ result: { acks: 0 }, fate: { kind: 'sending' } });
    run.wait(1000);
    expect(run.trailOf(sent).fate).toMatchObject({ kind: 'lost', cause: 'neverAppended' });
  });

  test('with acks=1 survives if a follower had been sent it', () => {
    const run = new RecordRun(withProducers(defaultCluster, { acks: '1', ...PLAIN }));
    const sent = run.send('lucky');
    while (run.trailOf(sent).appends.length === 0) run.wait(5);
    run.wait(100);
    run.issue(KILL_LEADER);
    run.wait(20_000);
    expect(run.trailOf(sent).fate).toMatchObject({ kind: 'stored', survival: { leader: 'b2', reason: 'fetched' } });
  });

  test.each([
    ['before', 200],
    ['after', 9000],
  ])('does not wait for a request in a cut link to a broker that is killed %s it times out', (_, killMs) => {
    const run = new RecordRun(withProducers(defaultCluster, { acks: '1', ...PLAIN }));
    run.issue({ type: 'cutLink', from: 'producer-1', to: 'b1' });
    const sent = run.send('held');
    run.wait(killMs);
    run.issue(KILL_LEADER);
    run.wait(25_000);
    run.issue({ type: 'healLink', from: 'producer-1', to: 'b1' });
    for (const waitMs of [0, 10_000]) {
      run.wait(waitMs);
      const { attempts } = run.trailOf(sent);
      expect(attempts.map(({ broker, end }) => [broker, end !== null])).toEqual([
        ['b1', true],
        ['b2', true],
      ]);
    }
  });

  test('is deleted, and survives no failover, once the log starts after it', () => {
    const run = new RecordRun(defaultCluster);
    const sent = run.send('old');
    run.wait(4000);
    run.issue({ type: 'deleteRecords', topic: 'orders', partition: 0, beforeOffset: -1 });
    run.wait(6000);
    run.issue(KILL_LEADER);
    for (const ms of [1000, 20_000]) {
      run.wait(ms);
      expect(run.trailOf(sent).fate.kind).toBe('deleted');
    }
  });

  test('is followed into a piece of its batch when that is split', () => {
    const run = new RecordRun(builtInForMode(defaultCluster, 'kraft') ?? defaultCluster);
    run.issue({ type: 'alterConfig', topic: 'orders', set: { 'max.message.bytes': '150' } });
    run.wait(5000);
    const sent = ['a', 'b', 'c'].map((name) => run.send(name.repeat(60)));
    run.wait(30_000);
    expect(run.trace.some(({ event }) => event.type === 'BatchSplit')).toBe(true);
    expect(sent.map((issued) => run.trailOf(issued).fate.kind)).toEqual(['stored', 'stored', 'stored']);
  });

  test('is found by a history that starts while an equal record is in flight', () => {
    const run = new RecordRun(defaultCluster);
    run.send('same');
    run.wait(5000);
    const inFlight = run.send('same');
    while (run.trailOf(inFlight).attempts.length === 0) run.wait(5);
    run.history = new RecordHistory(run.world);
    run.wait(5000);
    const sent = run.send('same');
    run.wait(5000);
    expect(run.trailOf(sent).fate.kind).toBe('stored');
  });

  test('is its own when another producer sends an equal batch', () => {
    const run = new RecordRun(withProducers(defaultCluster, { acks: '1', ...PLAIN }, PRODUCERS));
    for (const client of PRODUCERS) run.issue({ type: 'alterProducer', client, workload: { recordsPerSecond: 0 } });
    run.wait(3000);
    run.issue({ type: 'cutLink', from: 'producer-1', to: 'b1' });
    const [held, delivered] = PRODUCERS.map((client) => run.send('same', client));
    run.wait(2000);
    expect([held, delivered].map((sent) => run.trailOf(sent).fate.kind)).toEqual(['sending', 'stored']);
    run.issue({ type: 'healLink', from: 'producer-1', to: 'b1' });
    run.wait(6000);
    const [late, early] = [run.trailOf(held), run.trailOf(delivered)];
    expect(late.attempts[0]?.crc).toBe(early.attempts[0]?.crc);
    expect(late.appends.map(({ offset }) => offset)).toEqual(early.appends.map(({ offset }) => offset + 1));
    expect(duplicatesBefore(run.history, Infinity)).toEqual([]);
  });
});

test("keeps a limited number of entries, and among them the user's record", () => {
  const scenario = withProducers(defaultCluster, { 'linger.ms': '0', 'batch.size': '1' });
  const run = new RecordRun({ ...scenario, cluster: { ...scenario.cluster, timing: 'kafka' } });
  const sent = run.send('mine');
  run.issue({ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 100 } });
  let maxCount = 0;
  for (let second = 0; second < 50; second++) {
    run.wait(1000);
    run.trace.length = 0;
    maxCount = Math.max(maxCount, run.history.entryCount);
  }
  expect(maxCount).toBeGreaterThan(ENTRY_LIMITS.routine);
  expect(maxCount).toBeLessThan(ENTRY_LIMITS.routine + 3 * INPUTS_PER_EVICTION);
  expect(trailAt(run.history, run.world, 'orders-0', 100)).toBeNull();
  run.issue(KILL_LEADER);
  run.wait(25_000);
  expect(run.trailOf(sent).fate).toMatchObject({ kind: 'stored', survival: { reason: 'committed' } });
});

const broker = fc.constantFrom(...BROKERS);
const producer = fc.constantFrom(...PRODUCERS);
const faults = fc.oneof(
  fc
    .tuple(fc.constantFrom('killProcess', 'stopProcess', 'pauseProcess', 'resumeProcess', 'start', 'powerOff'), broker)
    .map(([type, machine]): Command[] => [{ type, machine }]),
  fc
    .tuple(fc.constantFrom('killProcess', 'stopProcess', 'start'), producer)
    .map(([type, machine]): Command[] => [{ type, machine }]),
  fc
    .tuple(fc.constantFrom('cutLink', 'healLink'), producer, broker)
    .map(([type, from, to]): Command[] => [{ type, from, to }]),
  {
    weight: 3,
    arbitrary: fc
      .tuple(fc.constantFrom('b1', 'b1', 'b2'), fc.constantFrom<readonly string[]>(BROKERS, SERVERS, SERVERS))
      .map(([from, others]) =>
        others.filter((to) => to !== from).map((to): Command => ({ type: 'cutLink', from, to })),
      ),
  },
  fc
    .tuple(producer, fc.constantFrom('dropRequest', 'dropResponse'))
    .map(([clientId, action]): Command[] => [{ type: 'injectFault', clientId, api: 'Produce', action }]),
);
const runs = fc.record({
  mode: fc.constantFrom('kraft', 'zookeeper'),
  configs: fc.constantFrom<Record<string, string>>({ acks: '0', ...PLAIN }, { acks: '1', ...PLAIN }, PLAIN, {}),
  topic: fc.constantFrom<Record<string, string>>(
    {},
    { 'compression.type': 'gzip' },
    { 'unclean.leader.election.enable': 'true', 'min.insync.replicas': '1', 'message.timestamp.type': 'LogAppendTime' },
  ),
  steps: fc.array(fc.tuple(faults, fc.constantFrom(0, 100, 400, 2000), fc.constantFrom(100, 3000, 14_000)), {
    minLength: 4,
    maxLength: 8,
  }),
});

/** Both producers send equal samples at the same times, so many batches have equal CRCs. */
function scenarioOf({ mode, configs, topic }: typeof runs extends fc.Arbitrary<infer Run> ? Run : never): Scenario {
  const timeouts = { 'request.timeout.ms': '8000', 'delivery.timeout.ms': '25000' };
  const scenario = withProducers(
    builtInForMode(defaultCluster, mode) ?? defaultCluster,
    { ...timeouts, ...configs },
    PRODUCERS,
  );
  const topics = scenario.cluster.topics.map((row) => ({ ...row, configs: { ...row.configs, ...topic } }));
  return { ...scenario, cluster: { ...scenario.cluster, topics } };
}

function heal(run: RecordRun): void {
  for (const to of BROKERS) {
    for (const from of [...SERVERS, ...PRODUCERS]) run.issue({ type: 'healLink', from, to });
    for (const type of ['resumeProcess', 'start'] as const) run.issue({ type, machine: to });
  }
}

/** Compares the history with the leader's log, the producers' results and the consumer's reads. */
function expectAgreement(run: RecordRun, sent: readonly IssuedProduce[]): void {
  const oracle = new Oracle(run.world, run.trace);
  const log = storedRecords(oracle, 'orders-0');
  if (
    log === null ||
    oracle.replica('orders-0', oracle.workingLeader('orders-0') ?? -1)?.leaderEpoch !==
      oracle.partition('orders-0')?.leaderEpoch
  )
    return;
  const { highWatermark } = oracle.logs('orders-0');
  for (const [offset, { leaderEpoch }] of log) {
    const append = trailAt(run.history, run.world, 'orders-0', offset)?.appends.findLast(
      (row) => row.offset === offset && presenceOf(row) === 'stored',
    );
    expect({ offset, leaderEpoch: append?.leaderEpoch }).toEqual({ offset, leaderEpoch });
    if (offset < highWatermark) expect(append?.commit, `the commit of ${offset}`).not.toBeNull();
  }
  for (const issued of sent) {
    const { value } = issued.command;
    const { appends, result } = run.trailOf(issued);
    const events = run.trace.flatMap(({ event }) =>
      'values' in event && event.values.includes(value ?? '') ? event.type : [],
    );
    expect({
      value,
      offsets: appends.filter((append) => presenceOf(append) === 'stored').map(({ offset }) => offset),
      isAcknowledged: result?.type === 'acknowledged',
      hasFailed: result?.type === 'failed',
      isRead: appends.some(({ reads }) => reads.length > 0),
    }).toEqual({
      value,
      offsets: [...log].flatMap(([offset, record]) => (record.value === value ? offset : [])),
      isAcknowledged: events.includes('RecordsAcknowledged'),
      hasFailed: events.includes('RecordsFailed'),
      isRead: events.includes('RecordsConsumed'),
    });
  }
}

test('agrees with the real logs under random faults, also in a branch and after a seek', async () => {
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(runs, (settings) => {
      const run = new RecordRun(scenarioOf(settings));
      const sent: IssuedProduce[] = [];
      const past: { atUs: number; trails: ReturnType<RecordRun['trailOf']>[] }[] = [];
      const wait = (ms: number): void => {
        run.wait(ms);
        expectAgreement(run, sent);
        past.push({ atUs: run.world.nowUs, trails: sent.map((issued) => run.trailOf(issued)) });
        // A branch continues with a copy of the history.
        run.history = new RecordHistory(run.world, run.history);
      };
      const send = (): void => {
        for (const client of PRODUCERS) sent.push(...[run.send(`mine ${sent.length}`, client) ?? []].flat());
      };
      for (const [commands, leadMs, waitMs] of settings.steps) {
        send();
        wait(leadMs);
        for (const command of commands) run.issue(command);
        send();
        wait(waitMs);
      }
      heal(run);
      wait(20_000);
      heal(run);
      wait(70_000);
      for (const { atUs, trails } of past)
        expect(sent.slice(0, trails.length).map((issued) => run.trailOf(issued, atUs))).toEqual(trails);
      for (const [i, issued] of sent.entries()) {
        const { fate, appends } = run.trailOf(issued);
        expect(fate.kind, issued.command.value ?? '').not.toBe('sending');
        // A record that was reported as lost is never appended afterwards.
        const lostUs = past.find(({ trails }) => trails[i]?.fate.kind === 'lost')?.atUs ?? Infinity;
        expect(appends.filter(({ atUs }) => atUs >= lostUs)).toEqual([]);
        kinds.add(fate.kind === 'lost' ? fate.cause : fate.kind);
      }
    }),
    { seed: 1, numRuns: seedCount({ ci: 20, sweep: 120 }), endOnFailure: true },
  );
  expect([...kinds].sort()).toEqual([
    'duplicated',
    'failed',
    'leaderChanged',
    'neverAppended',
    'producerStopped',
    'stored',
  ]);
});
