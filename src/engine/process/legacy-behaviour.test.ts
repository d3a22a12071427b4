import { describe, expect, test } from 'vitest';
import { getPartition, requirePartition } from '../broker/state/broker-state.ts';
import { valuesOf } from '../broker/cluster.test-support.ts';
import { testBatch } from '../broker/broker.test-support.ts';
import { violationsOf, lossesOf, newTraceChecker, observe } from '../invariants/checker.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { errorCode } from '../protocol/errors.ts';
import type { FeatureSwitches } from '../protocol/features.ts';
import {
  responseTo,
  sendRequest,
  brokerStateOf,
  command,
  createTopic,
  newTestKafka,
  run,
  runnerOf,
  runUntil,
  serverOf,
  tracesOf,
  znode,
  type TestKafka,
} from './kafka-cluster.test-support.ts';
import { ZERO_UUID } from '../protocol/codec.ts';

const OLDEST: FeatureSwitches = { truncation: 'highWatermark', fencesLeaderEpochs: false };

/** Starts a cluster with the given legacy features and broker 1 as the controller. */
function startedKafka(
  configs: Readonly<Record<string, string>>,
  features: FeatureSwitches,
  replicas: readonly number[],
): TestKafka {
  const kafka = newTestKafka(3, [1, 2, 3], { 'replica.lag.time.max.ms': '4000', ...configs }, { features });
  run(kafka, 3);
  for (const id of [1, 2, 3]) {
    command(kafka, `b${id}`, { type: 'start' });
    run(kafka, 1);
  }
  createTopic(kafka, 'orders', { '0': replicas });
  expect(
    runUntil(
      kafka,
      10,
      () => mapGet(brokerStateOf(kafka, replicas[0] ?? 0).partitions, 'orders-0')?.role.kind === 'leader',
    ),
  ).toBe(true);
  run(kafka, 2);
  return kafka;
}

function send(kafka: TestKafka, broker: number, acks: number, value = 'm'): string {
  const topicData = [
    { name: 'orders', topicId: ZERO_UUID, partitionData: [{ index: 0, records: [testBatch([value])] }] },
  ];
  return sendRequest(kafka, broker, 'Produce', { transactionalId: null, acks, timeoutMs: 30_000, topicData });
}

function errorOf(kafka: TestKafka, tag: string): number | null {
  return responseTo(kafka, tag, 'Produce')?.responses[0]?.partitionResponses[0]?.errorCode ?? null;
}

function storedIsr(kafka: TestKafka): readonly number[] {
  return (JSON.parse(znode(kafka, '/brokers/topics/orders/partitions/0/state') ?? '{}') as { isr: readonly number[] })
    .isr;
}

/** Returns the losses and invariant violations of the entire run. */
function checkInvariants(
  kafka: TestKafka,
  features: FeatureSwitches,
): { readonly losses: readonly string[]; readonly violations: readonly string[] } {
  const checker = newTraceChecker(features);
  for (const record of kafka.traces) observe(checker, record);
  return {
    losses: lossesOf(checker).map((loss) => loss.kind),
    violations: violationsOf(checker).map((violation) => violation.detail),
  };
}

describe('a cluster-wide power cut (KIP-101, scenario 2)', () => {
  /**
   * Both brokers have m1 and m2, but broker 1 flushed only m1. It restarts first and writes m3 in place of m2, and then
   * broker 2 follows it.
   */
  const leads = (kafka: TestKafka, id: number): boolean => {
    const { broker } = serverOf(kafka, id) ?? {};
    return broker !== undefined && broker !== null && getPartition(broker, 'orders-0')?.role.kind === 'leader';
  };
  const restarted = (features: FeatureSwitches): TestKafka => {
    const kafka = startedKafka(
      { 'controlled.shutdown.enable': 'false', 'auto.leader.rebalance.enable': 'false' },
      features,
      [2, 1],
    );
    const sendTo = (broker: number, value: string): void => {
      const tag = send(kafka, broker, -1, value);
      expect(runUntil(kafka, 5, () => errorOf(kafka, tag) === 0)).toBe(true);
    };
    command(kafka, 'b3', { type: 'terminate' });
    sendTo(2, 'm1');
    run(kafka, 10);
    const { flushSequence } = runnerOf(kafka, 'b1').state.disk;
    sendTo(2, 'm2');
    command(kafka, 'b1', { type: 'powerOff', exactDevice: flushSequence, torn: false });
    command(kafka, 'b2', { type: 'terminate' });
    run(kafka, 25);
    command(kafka, 'b1', { type: 'start' });
    expect(runUntil(kafka, 10, () => leads(kafka, 1))).toBe(true);
    sendTo(1, 'm3');
    command(kafka, 'b2', { type: 'start' });
    run(kafka, 5);
    sendTo(1, 'm4');
    run(kafka, 2);
    return kafka;
  };
  const logOf = (kafka: TestKafka, id: number): readonly string[] =>
    valuesOf(requirePartition(brokerStateOf(kafka, id), 'orders-0').log);

  test('leaves the logs permanently diverged when truncating to the high watermark', () => {
    const kafka = restarted(OLDEST);
    expect([logOf(kafka, 1), logOf(kafka, 2)]).toEqual([
      ['m1/0', 'm3/2', 'm4/2'],
      ['m1/0', 'm2/0', 'm4/2'],
    ]);
    expect(checkInvariants(kafka, OLDEST)).toEqual({ losses: ['truncation by an older rule'], violations: [] });
  });

  test('truncates m2 by leader epoch, so the logs agree', () => {
    const kafka = restarted({});
    expect(logOf(kafka, 2)).toEqual(['m1/0', 'm3/2', 'm4/2']);
    expect(checkInvariants(kafka, {})).toEqual({ losses: [], violations: [] });
  });
});

describe('ISR writes (KIP-497)', () => {
  const shrunk = (features: FeatureSwitches): TestKafka => {
    const kafka = startedKafka({}, features, [2, 1, 3]);
    command(kafka, 'b3', { type: 'pause' });
    send(kafka, 2, 1);
    expect(runUntil(kafka, 8, () => storedIsr(kafka).join() === '2,1')).toBe(true);
    run(kafka, 0.2);
    return kafka;
  };
  const known = (kafka: TestKafka): readonly number[] | undefined => {
    const partitions = serverOf(kafka, 1)?.controller.active?.partitions;
    return partitions === undefined ? undefined : mapGet(partitions, 'orders-0')?.leaderAndIsr?.isr;
  };

  test('before KIP-497 the leader writes the ISR and the controller learns of it seconds later', () => {
    const kafka = shrunk({ isrWriter: 'leader' });
    expect(known(kafka)).toEqual([2, 1, 3]);
    expect(runUntil(kafka, 9, () => known(kafka)?.join() === '2,1')).toBe(true);
    run(kafka, 0.2);
    expect(tracesOf(kafka, 'IsrChanged').map(({ host }) => host)).toEqual(['b1']);
    expect(znode(kafka, '/isr_change_notification/isr_change_0000000000')).toBeNull();
    command(kafka, 'b3', { type: 'resume' });
    expect(runUntil(kafka, 3, () => storedIsr(kafka).join() === '2,1,3')).toBe(true);
  });

  test('since KIP-497 the controller writes the ISR and knows it immediately', () => {
    expect(known(shrunk({}))).toEqual([2, 1]);
  });
});

describe('a broker that restarts before the controller notices (KIP-380)', () => {
  const bounced = (features: FeatureSwitches): TestKafka => {
    const kafka = startedKafka({ 'controlled.shutdown.enable': 'false' }, features, [2]);
    command(kafka, 'b1', { type: 'pause' });
    command(kafka, 'b2', { type: 'terminate' });
    run(kafka, 1);
    command(kafka, 'b2', { type: 'start' });
    run(kafka, 2);
    command(kafka, 'b1', { type: 'resume' });
    run(kafka, 10);
    return kafka;
  };

  test('never learns that it is the leader without broker epochs', () => {
    const kafka = bounced({ fencesBrokerEpochs: false });
    expect(JSON.parse(znode(kafka, '/brokers/topics/orders/partitions/0/state') ?? 'null')).toMatchObject({
      leader: 2,
      leader_epoch: 0,
    });
    const tag = send(kafka, 2, 1);
    run(kafka, 1);
    expect(errorOf(kafka, tag)).toBe(errorCode('UNKNOWN_TOPIC_OR_PARTITION'));
  });

  test('is detected by its new broker epoch', () => {
    const kafka = bounced({});
    const tag = send(kafka, 2, 1);
    run(kafka, 1);
    expect(errorOf(kafka, tag)).toBe(0);
  });
});
