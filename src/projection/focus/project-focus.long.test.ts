import { describe, expect, test } from 'vitest';
import { sessionExpiryOf } from '../../engine/world/cluster-image.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { acks1LosesData } from '../../scenario/built-in/acks1-loses-data.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { transactions } from '../../scenario/built-in/transactions.ts';
import { newClientsHistory, recordClientTrace } from '../clients/clients-history.ts';
import { projectView } from '../cluster/project.ts';
import { consumerLagOf, nextOffsetsOf } from '../leading-replica.ts';
import { projectFocus } from './project-focus.ts';
import { RecordHistory } from '../records/record-history.ts';
import { CommitHistory } from '../commit-history.ts';
import type { LaneWatch } from './lanes-view.ts';
import { exactlyOnce } from '../../scenario/built-in/exactly-once.ts';
import { timeOf } from '../../testing/scenes.ts';
import { copyCountOf, duplicatesIn } from '../lanes/duplicates.ts';

function playing(scenario = defaultCluster) {
  const history = newClientsHistory();
  const player = newPlayer(scenario, {
    onTrace: (record) => {
      recordClientTrace(history, record);
      commits.traced(record, world);
      records.traced(record, world);
    },
    sink: { packets: (packets) => records.sent(world, packets) },
  });
  const { world } = player;
  const commits = new CommitHistory(world);
  const records = new RecordHistory(world);
  const recorded = { records, clients: () => history, commits: commits.before(Infinity) };
  const key = `${scenario.cluster.topics[0]?.topic}-0`;
  const send = (value: string | null, more = {}) =>
    issueCommandNow(player, {
      type: 'produce',
      client: 'producer-1',
      topic: 'orders',
      partition: 0,
      key: null,
      value,
      ...more,
    });
  const at = (ms: number, lanes?: readonly LaneWatch[]) => {
    playUntil(player, ms);
    return projectFocus(world, recorded, key, null, lanes);
  };
  const view = () =>
    projectView({ world, checkerState: { violations: [], losses: [], permittedLosses: [] }, events: [] });
  return { player, recorded, send, at, view };
}

describe("the user's message", () => {
  test('is marked in every replica and in the consumer, with its key and headers', () => {
    const { send, at } = playing();
    at(33_000);
    send('hello', { key: 'k', headers: [{ key: 'trace', value: '7f' }] });
    const { replicas, lastRead, message } = at(36_000);
    const mine = {
      offset: message?.journey.offset,
      key: 'k',
      value: 'hello',
      headers: [{ key: 'trace', value: '7f' }],
      leaderEpoch: 0,
    };
    expect(replicas.map(({ records }) => records.filter(({ isMine }) => isMine))).toMatchObject([
      [mine],
      [mine],
      [mine],
    ]);
    expect(lastRead['consumer-1']?.filter(({ isMine }) => isMine)).toEqual([
      { offset: mine.offset, value: 'hello', isMine: true },
    ]);
  });

  test('is not mistaken for an earlier one with the same value that is still in flight', () => {
    const { send, at } = playing();
    at(33_000);
    send('hello', { key: 'first' });
    at(33_900);
    send('hello', { key: 'second' });
    const { replicas, message } = at(38_000);
    expect(replicas[0]?.records.find(({ offset }) => offset === message?.journey.offset)?.key).toBe('second');
  });

  test('is found in the log although acks=0 reports no offset', () => {
    const { player, send, at } = playing();
    at(33_000);
    issueCommandNow(player, {
      type: 'alterProducer',
      client: 'producer-1',
      configs: { acks: '0', 'enable.idempotence': 'false' },
    });
    at(45_000);
    send('hello');
    const { replicas, message } = at(50_000);
    expect(replicas[0]?.records.find(({ offset }) => offset === message?.journey.offset)?.value).toBe('hello');
  });

  test('is listed in the buffer although many records wait before it', () => {
    const { player, send, at } = playing();
    at(33_000);
    for (const machine of ['b1', 'b2', 'b3']) issueCommandNow(player, { type: 'killProcess', machine });
    at(50_000);
    send('hello');
    const buffer = at(55_000).buffers['producer-1'];
    expect(buffer?.count).toBeGreaterThan(10);
    expect(buffer?.oldest.map(({ isMine }) => isMine)).toEqual([false, false, false, true]);
  });

  test('is only the latest one when the same text is sent twice', () => {
    const { send, at } = playing();
    at(33_000);
    send('again');
    at(35_000);
    send('again');
    const records = at(38_000).replicas[0]?.records.filter(({ value }) => value === 'again');
    expect(records?.map(({ isMine }) => isMine)).toEqual([false, true]);
  });

  test("is never a record that the scenario's script sends", () => {
    const { at } = playing(acks1LosesData);
    expect(acks1LosesData.commands.some(({ command }) => command.type === 'produce')).toBe(true);
    expect(at(acks1LosesData.untilMs).message).toBeNull();
  });

  test('is truncated if it is long, and written in hexadecimal if it is not text', () => {
    const { send, at } = playing();
    at(33_000);
    send('\u0000\u0001');
    send('가'.repeat(600));
    const records = at(36_000).replicas[0]?.records ?? [];
    expect(records.map(({ value }) => value)).toContain('0x0001');
    expect(records.find(({ isMine }) => isMine)?.value).toBe(`${'가'.repeat(500)}…`);
  });
});

describe('a killed leader', () => {
  function killed() {
    const run = playing();
    const before = run.at(36_000);
    issueCommandNow(run.player, { type: 'killProcess', machine: 'b1' });
    return { ...run, before };
  }

  test('keeps its records', () => {
    const { before, at } = killed();
    const after = at(39_000);
    expect(after.replicas[0]?.records).toEqual(before.replicas[0]?.records);
  });

  test('makes the producer buffer its records in order', () => {
    const { before, at } = killed();
    expect(before.buffers['producer-1']?.isDelayed).toBe(false);
    const buffer = at(41_000).buffers['producer-1'];
    expect(buffer).toMatchObject({ isDelayed: true });
    expect(buffer?.count).toBeGreaterThanOrEqual(5);
    const values = buffer?.oldest.map(({ value }) => value) ?? [];
    expect(values).toHaveLength(4);
    expect(values).toEqual(values.toSorted());
  });

  test('has a session deadline at which it is unregistered', () => {
    const { player, at, view } = killed();
    at(38_000);
    const { atUs = 0, timeoutMs } = sessionExpiryOf(player.world, 1) ?? {};
    expect(timeoutMs).toBe(6000);
    expect(view().brokers.map(({ sessionExpiry }) => sessionExpiry?.atUs)).toEqual([atUs, undefined, undefined]);
    at(atUs / 1000 - 100);
    expect(view().metadata.liveBrokers).toEqual([1, 2, 3]);
    at(atUs / 1000 + 1000);
    expect(view().metadata.liveBrokers).toEqual([2, 3]);
  });
});

test('a stopped consumer keeps its committed offset while its lag grows', () => {
  const { player, at, view } = playing();
  at(36_000);
  issueCommandNow(player, { type: 'stopProcess', machine: 'consumer-1' });
  const [early, late] = [42_000, 52_000].map((ms) => {
    at(ms);
    const now = view();
    return now.consumers.map((one) => ({
      next: nextOffsetsOf(now, one)[0]?.position,
      lag: consumerLagOf(now, one),
    }))[0];
  });
  expect(early?.next).toBeGreaterThan(5);
  expect(late?.next).toBe(early?.next);
  expect((late?.lag ?? 0) - (early?.lag ?? 0)).toBeGreaterThanOrEqual(9);
});

test('transaction markers are named instead of decoded as text', () => {
  const records = playing(transactions)
    .at(transactions.untilMs)
    .replicas.flatMap((replica) => replica.records);
  expect(records.find(({ control }) => control !== null)).toMatchObject({
    control: expect.stringMatching(/^(COMMIT|ABORT)$/),
    value: null,
  });
});

test('the view keeps its identity while nothing changes', () => {
  const { player, recorded, at } = playing();
  const first = at(33_000);
  expect(projectFocus(player.world, recorded, 'orders-0', first)).toBe(first);
});

describe('a lane', () => {
  test('gets its newest records and those around the watched offsets', () => {
    const log = playing().at(100_000, [{ key: 'orders-0', brokerId: 1, around: [10, 0] }]).lanes?.logs[0];
    const end = (log?.records.at(-1)?.offset ?? 0) + 1;
    expect(log?.windows).toEqual([
      { from: 0, end: 30 },
      { from: end - 20, end },
    ]);
    expect(log?.records).toHaveLength(50);
  });

  test('knows the outcome of each transaction, also from the files of a killed broker', () => {
    const { player, at } = playing(exactlyOnce);
    const outcomes = (ms: number) =>
      at(ms, [{ key: 'invoices-0', brokerId: 2, around: [] }])
        .lanes?.logs[0]?.records.map(({ control, transaction }) => control ?? transaction?.state)
        .join(' ');
    const ms = timeOf(exactlyOnce, { when: "highWatermark('invoices-0') >= 8" });
    const expected = 'committed committed COMMIT aborted aborted ABORT open open';
    expect(outcomes(ms)).toBe(expected);
    issueCommandNow(player, { type: 'killProcess', machine: 'b2' });
    expect(outcomes(ms + 100)).toBe(expected);
  });
});

describe('duplicates in a lane', () => {
  function duplicatesAfter(action: 'dropRequest' | 'dropResponse' | null, topicConfigs = {}) {
    const config = {
      topic: 'orders',
      recordsPerSecond: 0,
      keyCount: 0,
      valueBytes: 10,
      configs: { 'enable.idempotence': 'false' },
    };
    const producers = ['producer-1', 'producer-2'].map((name) => ({ name, config }));
    const topics = [
      { topic: 'orders', assignment: { 0: [1] }, partitionCount: 1, replicationFactor: 1, configs: topicConfigs },
    ];
    const { player, send, at } = playing({
      ...defaultCluster,
      cluster: { ...defaultCluster.cluster, producers, topics, consumers: [] },
    });
    at(25_000);
    send('order #7');
    at(30_000);
    if (action !== null)
      issueCommandNow(player, { type: 'injectFault', api: 'Produce', action, clientId: 'producer-1' });
    send('order #7');
    const { lanes } = at(50_000, [{ key: 'orders-0', brokerId: 1, around: [] }]);
    const records = lanes?.logs[0]?.records ?? [];
    return { count: records.length, duplicates: [...duplicatesIn(records)], tally: copyCountOf(lanes, 'orders') };
  }

  test.each([null, 'dropRequest'] as const)('a value that was sent twice is none, with the fault %s', (action) => {
    expect(duplicatesAfter(action)).toEqual({ count: 2, duplicates: [], tally: 0 });
  });

  test.each([{}, { 'message.timestamp.type': 'LogAppendTime' }])(
    'the retry of a stored batch is one, in a topic with %j',
    (configs) => {
      expect(duplicatesAfter('dropResponse', configs)).toEqual({ count: 3, duplicates: [[2, 1]], tally: 1 });
    },
  );

  test('of a processor are the outputs that it repeats, also if two inputs are equal', () => {
    const topics = ['orders', 'invoices'].map((topic) => ({
      topic,
      assignment: { 0: [1] },
      partitionCount: 1,
      replicationFactor: 1,
    }));
    const producers = [
      {
        name: 'producer-1',
        config: { topic: 'orders', recordsPerSecond: 0, keyCount: 0, valueBytes: 10, configs: {} },
      },
    ];
    const consumerConfigs = { 'auto.offset.reset': 'earliest' };
    const processors = [
      { name: 'copier', config: { topic: 'orders', outputTopic: 'invoices', group: 'g', consumerConfigs } },
    ];
    const { player, send, at } = playing({
      ...defaultCluster,
      cluster: { ...defaultCluster.cluster, topics, producers, processors, consumers: [] },
    });
    const duplicatesAt = (ms: number) => [
      ...duplicatesIn(at(ms, [{ key: 'invoices-0', brokerId: 1, around: [] }]).lanes?.logs[0]?.records ?? []),
    ];
    at(25_000);
    send('order #7');
    send('order #7');
    expect(duplicatesAt(40_000)).toEqual([]);
    issueCommandNow(player, { type: 'stopProcess', machine: 'copier' });
    at(50_000);
    issueCommandNow(player, { type: 'resetOffsets', group: 'g', topic: 'orders', partition: 0, to: 0 });
    at(57_000);
    issueCommandNow(player, { type: 'start', machine: 'copier' });
    expect(duplicatesAt(80_000)).toEqual([
      [2, 0],
      [3, 1],
    ]);
  });
});
