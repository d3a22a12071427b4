import { describe, expect, it } from 'vitest';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { oneBroker } from '../../scenario/format/building-blocks.ts';
import { applicationScenario } from '../../testing/application-run.ts';
import { quotaUsages } from '../broker/quotas/client-throttling.ts';
import { violationsOf } from '../invariants/checker.ts';
import { required } from '../kernel/assert.ts';
import { mapEntries } from '../kernel/persistent-map.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { brokerInProcess, consumerInProcess, producerInProcess } from '../machine/process-kinds.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { runnerOf } from './world-state.ts';

type Cluster = Scenario['cluster'];
type Event = TraceRecord['event'];

const START_MS = 12_000;

function producer(name: string, configs: Record<string, string> = {}, recordsPerSecond = 100) {
  return { name, config: { configs, topic: 'orders', recordsPerSecond, keyCount: 0, valueBytes: 1000 } };
}

function consumer(name: string, configs: Record<string, string> = {}) {
  return {
    name,
    config: { configs: { 'auto.offset.reset': 'earliest', ...configs }, topic: 'orders', group: 'billing' },
  };
}

/** Plays a cluster without clients until its topic exists. */
function started(cluster: Partial<Cluster> = {}) {
  const trace: TraceRecord[] = [];
  const scenario: Scenario = {
    ...applicationScenario(),
    cluster: oneBroker({
      mode: 'kraft',
      timing: 'fast',
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }],
      producers: [],
      consumers: [],
      ...cluster,
    }),
  };
  const player = newPlayer(scenario, { onTrace: (record) => trace.push(record) });
  const events = <Type extends Event['type']>(type: Type) =>
    trace.map(({ event }) => event).filter((event): event is Extract<Event, { type: Type }> => event.type === type);
  const wait = (ms: number): void => {
    playUntil(player, player.world.nowUs / 1000 + ms);
    expect(violationsOf(player.checker)).toEqual([]);
  };
  const processOf = (host: string) => runnerOf(player.world, host)?.state.process.state;
  const broker = (id = 1) => required(brokerInProcess(processOf(`b${id}`)), 'a running broker');
  wait(START_MS);
  return {
    events,
    wait,
    processOf,
    broker,
    issue: (...commands: Command[]): void => {
      for (const command of commands) {
        expect(issueCommandNow(player, command)).toBeNull();
        wait(500);
      }
    },
    /** Plays on, and returns by how much a count grows per second. */
    rateOf: (count: () => number, seconds: number): number => {
      const before = count();
      wait(seconds * 1000);
      return (count() - before) / seconds;
    },
    stored: (): number =>
      mapEntries(broker().partitions).find(([key]) => key === 'orders-0')?.[1].log.logEndOffset ?? 0,
    usages: (kind: 'produce' | 'fetch') =>
      quotaUsages(broker(), kind, scenario.cluster.epochMs + Math.floor(player.world.nowUs / 1000)),
  };
}

describe.each(['kraft', 'zookeeper'] as const)('the quotas of a %s cluster', (mode) => {
  const brokers = [1, 2, 3].map((brokerId) => ({ brokerId }));

  it('are described as they were set, and a null removes one', () => {
    const { issue, events } = started({ mode });
    issue(
      { type: 'alterClientQuotas', clientId: 'a/b *é', producerByteRate: 1024, consumerByteRate: 20_000_000 },
      { type: 'alterClientQuotas', producerByteRate: 5, consumerByteRate: 6 },
      { type: 'alterClientQuotas', clientId: 'gone', producerByteRate: 7 },
      { type: 'alterClientQuotas', clientId: 'gone', producerByteRate: null },
      { type: 'alterClientQuotas', clientId: null, consumerByteRate: null },
      { type: 'describeClientQuotas' },
    );
    expect(events('CommandDone').at(-1)?.text.split('\n')).toEqual([
      'Quota configs for the default client-id are producer_byte_rate=5.0',
      "Quota configs for client-id 'a/b *é' are consumer_byte_rate=2.0E7, producer_byte_rate=1024.0",
    ]);
    expect(events('ClientQuotaChanged').slice(-2)).toMatchObject([
      { clientId: 'gone', kind: 'produce', quotaBytesPerSecond: null },
      { clientId: null, kind: 'fetch', quotaBytesPerSecond: null },
    ]);
  });

  it('reach a broker that was down for longer than notifications and the metadata log are kept', () => {
    const brokerConfigs = mode === 'kraft' ? { 'metadata.log.max.snapshot.interval.ms': '60000' } : {};
    const { issue, wait, broker } = started({ mode, brokers, brokerConfigs, timing: 'kafka' });
    wait(20_000);
    issue({ type: 'alterClientQuotas', clientId: 'old', producerByteRate: 1 }, { type: 'stopProcess', machine: 'b3' });
    wait(10_000);
    issue(
      { type: 'alterClientQuotas', clientId: 'old', producerByteRate: null },
      { type: 'alterClientQuotas', clientId: 'shop', producerByteRate: 2 },
    );
    wait(910_000);
    // The next notification makes the brokers delete the expired ones.
    issue({ type: 'alterClientQuotas', producerByteRate: 3 }, { type: 'start', machine: 'b3' });
    issue({ type: 'killProcess', machine: 'b1' });
    wait(30_000);
    issue({ type: 'start', machine: 'b1' });
    wait(30_000);
    for (const id of [1, 2, 3])
      expect(Object.fromEntries(mapEntries(broker(id).clientQuotas.produce.limits))).toEqual({ '': 3, shop: 2 });
  });

  it('limit a producer with acks=0 by muting its connection', () => {
    const { issue, wait, rateOf, stored } = started({ mode });
    issue(
      { type: 'alterClientQuotas', producerByteRate: 20_000 },
      { type: 'addProducer', ...producer('shop', { acks: '0' }, 50) },
    );
    wait(22_000);
    expect(rateOf(stored, 44)).toBeCloseTo(19, -0.5);
  });
});

describe('a produce quota', () => {
  it('allows the rate and the bursts that were measured on Kafka', () => {
    const { issue, wait, rateOf, processOf } = started({
      brokers: [1, 2, 3].map((brokerId) => ({ brokerId })),
      topics: [{ topic: 'orders', partitionCount: 3, replicationFactor: 1, assignment: { 0: [1], 1: [2], 2: [3] } }],
    });
    const configs = { acks: '1', 'linger.ms': '5', 'buffer.memory': '1048576', 'client.id': 'limited' };
    issue(
      { type: 'alterClientQuotas', clientId: 'limited', producerByteRate: 200_000 },
      { type: 'addProducer', ...producer('shop', configs, 3000) },
    );
    wait(22_000);
    const acknowledged = (): number => producerInProcess(processOf('shop'))?.acknowledged ?? 0;
    const rates = Array.from({ length: 44 }, () => rateOf(acknowledged, 1));
    // Kafka acknowledged 597 records per second, and 48 in most seconds between its bursts.
    expect(rates.reduce((sum, rate) => sum + rate) / 44 / 597).toBeCloseTo(1, 1.5);
    expect(rates.filter((rate) => rate < 100).length).toBeGreaterThan(15);
    expect(Math.max(...rates)).toBeGreaterThan(1800);
  });

  it('is shared by the machines with one client.id, and leaves other ids alone', () => {
    const { issue, wait, events, usages, processOf } = started();
    issue(
      { type: 'alterClientQuotas', clientId: 'shop', producerByteRate: 30_000 },
      { type: 'addProducer', ...producer('p1', { 'client.id': 'shop' }, 25) },
      { type: 'addProducer', ...producer('p2', { 'client.id': 'shop' }, 25) },
      { type: 'addProducer', ...producer('other', {}, 50) },
    );
    wait(30_000);
    const throttles = events('ClientThrottled');
    expect(new Set(throttles.map(({ from, clientId }) => `${from} ${clientId}`))).toEqual(
      new Set(['p1 shop', 'p2 shop']),
    );
    const throttleTimeMs = throttles.reduce((sum, event) => sum + event.throttleTimeMs, 0);
    expect(usages('produce')).toMatchObject([
      { clientId: 'other', quotaBytesPerSecond: null, throttledCount: 0 },
      { clientId: 'shop', quotaBytesPerSecond: 30_000, throttledCount: throttles.length, throttleTimeMs },
    ]);
    const seenMs = ['p1', 'p2'].map((host) => producerInProcess(processOf(host))?.net.throttleTimeMs ?? 0);
    expect(seenMs.reduce((sum, ms) => sum + ms)).toBe(throttleTimeMs);
  });

  it('stores the records with acks=0 that a producer sent before it closed its throttled connection', () => {
    const { issue, wait, stored } = started();
    const { name, config } = producer('shop', { acks: '0' });
    issue(
      { type: 'alterClientQuotas', producerByteRate: 10_000 },
      { type: 'addProducer', name, config: { ...config, recordCount: 300 } },
    );
    wait(5000);
    issue({ type: 'stopProcess', machine: 'shop' });
    expect(stored()).toBeLessThan(200);
    wait(60_000);
    expect(stored()).toBe(300);
  });
});

describe('a fetch quota', () => {
  it('limits a consumer, which still reads every record, and exempts followers', () => {
    const { issue, wait, events, rateOf, usages, processOf } = started({
      brokers: [1, 2].map((brokerId) => ({ brokerId })),
      brokerConfigs: { 'offsets.topic.replication.factor': '1' },
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
    });
    const { name, config } = producer('shop', {}, 200);
    issue(
      { type: 'alterClientQuotas', consumerByteRate: 20_000 },
      { type: 'addProducer', name, config: { ...config, recordCount: 3000 } },
      { type: 'addConsumer', ...consumer('c1', { 'client.id': 'reader', 'max.partition.fetch.bytes': '10000' }) },
    );
    wait(20_000);
    const position = (): number =>
      mapEntries(required(consumerInProcess(processOf('c1')), 'a consumer').partitions)[0]?.[1].position ?? 0;
    expect(rateOf(position, 66) / 18).toBeCloseTo(1, 0.5);
    expect(usages('fetch').map(({ clientId }) => clientId)).toEqual(['reader']);
    expect(consumerInProcess(processOf('c1'))?.net.throttleTimeMs).toBeGreaterThan(0);
    wait(120_000);
    expect(position()).toBe(3000);
    expect(events('IsrShrunk')).toEqual([]);
  });

  it('applies to a share consumer', () => {
    const { issue, wait, events } = started({
      brokerConfigs: {
        'offsets.topic.replication.factor': '1',
        'share.coordinator.state.topic.replication.factor': '1',
        'share.coordinator.state.topic.min.isr': '1',
      },
    });
    const config = { topic: 'orders', group: 'workers', configs: { 'client.id': 'worker' }, processingMs: 0 };
    issue(
      { type: 'alterClientQuotas', clientId: 'worker', consumerByteRate: 10_000 },
      { type: 'addShareConsumer', name: 'w1', config },
      { type: 'addProducer', ...producer('shop', {}, 50) },
    );
    wait(40_000);
    expect(events('ClientThrottled')[0]).toMatchObject({ from: 'w1', clientId: 'worker', kind: 'fetch' });
    const members = [...events('ShareMemberJoined'), ...events('ShareRecordsChanged')];
    expect(new Set(members.map(({ clientId }) => clientId))).toEqual(new Set(['w1']));
    const accepted = events('ShareRecordsChanged').filter(({ cause }) => cause === 'accept');
    const count = accepted.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
    expect(count).toBeGreaterThan(100);
    expect(count).toBeLessThan(500);
  });
});

describe.each(['classic', 'consumer'])('the members of a %s group that share a client.id', (protocol) => {
  it('are named by their machines in trace events, also by a new coordinator', () => {
    const { issue, wait, events } = started({
      brokers: [1, 2, 3].map((brokerId) => ({ brokerId })),
      brokerConfigs: { 'offsets.topic.num.partitions': '1', 'offsets.topic.replication.factor': '3' },
    });
    const configs = { 'client.id': 'billing-app', 'group.protocol': protocol };
    issue({ type: 'addConsumer', ...consumer('c1', configs) }, { type: 'addConsumer', ...consumer('c2', configs) });
    wait(10_000);
    issue({ type: 'describeConsumerGroup', group: 'billing' });
    expect(events('CommandDone').at(-1)?.result).toMatchObject({
      group: { members: [{ clientId: 'billing-app' }, { clientId: 'billing-app' }] },
    });
    const added = events('GroupMemberAdded');
    expect(added.map(({ clientId }) => clientId).sort()).toEqual(['c1', 'c2']);
    issue({ type: 'powerOff', machine: 'c2' }, { type: 'stopProcess', machine: `b${added[0]?.brokerId}` });
    wait(60_000);
    const removed = events('GroupMemberRemoved');
    expect(removed).toMatchObject([{ clientId: 'c2', reason: 'sessionExpired' }]);
    expect(removed[0]?.brokerId).not.toBe(added[0]?.brokerId);
  });
});

describe('a configured client.id', () => {
  it('is sent by both clients of a processor', () => {
    const { issue, wait, usages } = started({
      brokerConfigs: { 'offsets.topic.replication.factor': '1' },
      topics: ['orders', 'totals'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
    });
    issue(
      { type: 'alterClientQuotas', producerByteRate: 1_000_000, consumerByteRate: 1_000_000 },
      { type: 'addProducer', ...producer('shop', {}, 5) },
      {
        type: 'addProcessor',
        name: 'summer',
        config: {
          topic: 'orders',
          outputTopic: 'totals',
          group: 'sum',
          consumerConfigs: { 'client.id': 'in' },
          producerConfigs: { 'client.id': 'out' },
        },
      },
    );
    wait(10_000);
    expect(usages('fetch').map(({ clientId }) => clientId)).toEqual(['in']);
    expect(usages('produce').map(({ clientId }) => clientId)).toEqual(['out', 'shop']);
  });

  it('selects the client of an injected fault', () => {
    const { issue, wait, events } = started();
    issue({ type: 'addProducer', ...producer('p1', { 'client.id': 'shop' }, 5) });
    issue({ type: 'injectFault', api: 'Produce', action: 'error', error: 'NOT_ENOUGH_REPLICAS', clientId: 'shop' });
    wait(2000);
    expect(events('FaultInjected')).toHaveLength(1);
  });
});
