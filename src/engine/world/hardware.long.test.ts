import { describe, expect, test } from 'vitest';
import { hashOf, issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { loadedScenario, STEADY_MS, type LoadedCluster } from '../../testing/loaded-cluster.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { required } from '../kernel/assert.ts';
import type { Hardware } from '../kernel/hardware.ts';
import { mapValues } from '../kernel/persistent-map.ts';
import type { MachineState, TraceRecord } from '../machine/contract.ts';
import { brokerInProcess, producerInProcess } from '../machine/process-kinds.ts';
import { WINDOW_BYTES } from '../machine/socket-buffers.ts';
import type { Command } from './command.ts';
import { runnerOf } from './world-state.ts';

const CARD = { networkBytesPerSecond: 100_000 };
const ONE_REPLICA = [[1]];
const THREE_REPLICAS = [[1, 2, 3]];

function machineOf({ world }: Player, host: string): MachineState {
  return required(runnerOf(world, host), host).state;
}

function acknowledgedOf(player: Player): number {
  return producerInProcess(machineOf(player, 'p').process.state)?.acknowledged ?? 0;
}

function steadyPlayer(cluster: LoadedCluster, onTrace?: (record: TraceRecord) => void): Player {
  const player = newPlayer(loadedScenario(cluster), onTrace === undefined ? {} : { onTrace });
  playUntil(player, STEADY_MS);
  return player;
}

function issue(player: Player, command: Command): void {
  expect(issueCommandNow(player, command)).toBeNull();
}

function playFor(player: Player, durationMs: number): void {
  playUntil(player, player.world.nowUs / 1000 + durationMs);
}

/** Returns the acknowledged records per second of the next five seconds. */
function rateOf(player: Player): number {
  const before = acknowledgedOf(player);
  playFor(player, 5000);
  return (acknowledgedOf(player) - before) / 5;
}

describe('the format', () => {
  test('plays hardware without limits exactly like none', () => {
    const producer = { recordsPerSecond: 20 };
    const [none, empty] = [{}, { hardware: {} }].map((one) =>
      steadyPlayer({ ...one, assignment: THREE_REPLICAS, producer }),
    );
    expect(hashOf(required(empty, 'a run'))).toBe(hashOf(required(none, 'a run')));
  });

  test.each([
    [{ networkBytesPerSecond: 0 }, 'networkBytesPerSecond'],
    [{ networkBytesPerSecond: '1 Gbit' }, 'networkBytesPerSecond'],
    [{ diskBytesPerSecond: -1 }, 'diskBytesPerSecond'],
    [{ pageCacheBytes: 4096 }, 'pageCacheBytes'],
    [{ diskSeekMs: -1 }, 'diskSeekMs'],
    [{ diskFlushMs: 60_000 }, 'diskFlushMs'],
    [{ requestMs: 60_000 }, 'requestMs'],
    [{ requestNsPerByte: -1 }, 'requestNsPerByte'],
    [{ compressionNsPerByte: { brotli: 5 } }, 'compressionNsPerByte.brotli'],
    [{ cores: 4 }, 'cores'],
  ])('rejects %j with the name of the field', (hardware, name) => {
    const parsed = parseScenario(loadedScenario({ hardware: hardware as Hardware, assignment: ONE_REPLICA }));
    expect(JSON.stringify(parsed)).toContain(`"path":"cluster.hardware.${name}"`);
  });
});

describe('a network card', () => {
  test('gives two connections the same rate, although one sends messages eight times as large', () => {
    const cluster = { hardware: CARD, assignment: ONE_REPLICA };
    const player = steadyPlayer(cluster);
    const large = loadedScenario({
      ...cluster,
      producer: { configs: { 'batch.size': '65536', 'buffer.memory': '500000' } },
    });
    issue(player, {
      type: 'addProducer',
      name: 'q',
      config: required(large.cluster.producers[0], 'a producer').config,
    });
    playFor(player, 2000);
    expect(rateOf(player)).toBeCloseTo(49, -1);
  });

  test('sends heartbeats beside a Fetch response that takes longer than the broker’s session', () => {
    const fenced: TraceRecord[] = [];
    const player = steadyPlayer({ hardware: CARD, assignment: ONE_REPLICA }, (record) => {
      if (record.event.type === 'BrokerFenced') fenced.push(record);
    });
    playFor(player, 10_000);
    issue(player, { type: 'killProcess', machine: 'p' });
    const configs = { 'auto.offset.reset': 'earliest', 'max.partition.fetch.bytes': '1500000' };
    issue(player, { type: 'addConsumer', name: 'c', config: { topic: 'orders', configs } });
    playFor(player, 13_000);
    const { load, sockets } = machineOf(player, 'b1');
    const sizes = mapValues(sockets).flatMap(({ buffers }) => buffers?.outgoing[0]?.message?.sizeBytes ?? []);
    expect(Math.max(...sizes)).toBeGreaterThan(1_400_000);
    expect(load.out.transfers.length).toBeGreaterThan(0);
    expect(fenced).toEqual([]);
  });

  test('holds back a producer with acks=0 while the broker does not read, and lets it go on afterwards', () => {
    const player = steadyPlayer({ hardware: CARD, assignment: ONE_REPLICA, producer: { configs: { acks: '0' } } });
    expect(rateOf(player)).toBeCloseTo(98, -1.5);
    const before = acknowledgedOf(player);
    issue(player, { type: 'pauseProcess', machine: 'b1' });
    playFor(player, 5000);
    expect((acknowledgedOf(player) - before) * 1000).toBeLessThan(WINDOW_BYTES);
    issue(player, { type: 'resumeProcess', machine: 'b1' });
    expect(rateOf(player)).toBeGreaterThan(80);
  });
});

describe('request threads', () => {
  const rateWith = (hardware: Hardware, threads = '1'): number =>
    rateOf(
      steadyPlayer({ hardware, assignment: THREE_REPLICAS, cluster: { brokerConfigs: { 'num.io.threads': threads } } }),
    );

  test('serve fewer records if each request costs more, and more with a second thread', () => {
    const rate = rateWith({ requestMs: 20 });
    expect(rateWith({ requestMs: 40 })).toBeCloseTo(rate / 2, -1);
    expect(rateWith({ requestMs: 20 }, '2')).toBeGreaterThan(1.3 * rate);
  });

  test('serve fewer records if each byte costs more', () => {
    expect(rateWith({ requestNsPerByte: 10_000 })).toBeLessThan(0.6 * rateWith({ requestNsPerByte: 5000 }));
  });

  test('follow a change of num.io.threads without a restart', () => {
    const cluster = { brokerConfigs: { 'num.io.threads': '1' } };
    const player = steadyPlayer({ hardware: { requestMs: 20 }, assignment: THREE_REPLICAS, cluster });
    const before = rateOf(player);
    issue(player, { type: 'alterConfig', broker: 'default', set: { 'num.io.threads': '2' } });
    playFor(player, 1000);
    expect(rateOf(player)).toBeGreaterThan(1.3 * before);
  });
});

describe('a disk', () => {
  test('limits the writes to its speed once the dirty pages reach their limit', () => {
    const rateAt = (diskBytesPerSecond: number): number =>
      rateOf(steadyPlayer({ hardware: { diskBytesPerSecond, pageCacheBytes: 200_000 }, assignment: ONE_REPLICA }));
    const [slow, fast] = [rateAt(100_000), rateAt(200_000)];
    expect(slow).toBeLessThan(100);
    expect(fast).toBeGreaterThan(1.7 * slow);
  });

  test('is read by a consumer that replays old records, and not by one that keeps up', () => {
    const consumerOf = (reset: string): Command => ({
      type: 'addConsumer',
      name: reset,
      config: { topic: 'orders', configs: { 'auto.offset.reset': reset } },
    });
    const player = steadyPlayer({
      hardware: { pageCacheBytes: 200_000 },
      assignment: ONE_REPLICA,
      producer: { recordsPerSecond: 100 },
    });
    const readBytes = (): number => machineOf(player, 'b1').disk.counters.deviceReadBytes;
    const before = readBytes();
    issue(player, consumerOf('latest'));
    playFor(player, 3000);
    expect(readBytes()).toBe(before);
    issue(player, consumerOf('earliest'));
    playFor(player, 3000);
    expect(readBytes() - before).toBeGreaterThan(700_000);
  });
});

describe.each([{}, { hardware: { networkBytesPerSecond: 10_000_000 } }])('flush.messages=1 with %j', (hardware) => {
  const flushing = { ...hardware, topicConfigs: { 'flush.messages': '1' } };

  test('lowers the throughput', () => {
    const cluster = { ...hardware, assignment: ONE_REPLICA, producer: { configs: { 'batch.size': '0' } } };
    expect(rateOf(steadyPlayer({ ...cluster, ...flushing }))).toBeLessThan(rateOf(steadyPlayer(cluster)) / 4);
  });

  test('keeps the order of responses that were held by a cut link and of those that still wait for a flush', () => {
    const producer = { recordsPerSecond: 300, configs: { 'batch.size': '1200' } };
    const player = steadyPlayer({ ...flushing, assignment: ONE_REPLICA, producer });
    for (let cutMs = 1; cutMs < 20; cutMs++) {
      issue(player, { type: 'cutLink', from: 'b1', to: 'p' });
      playFor(player, cutMs);
      issue(player, { type: 'healLink', from: 'b1', to: 'p' });
      playFor(player, 300);
    }
    expect(rateOf(player)).toBeGreaterThan(50);
  });

  /** Returns the records that a slow disk of `host` has not stored, but that were acknowledged, at each of many times. */
  function unflushedAcknowledged(cluster: LoadedCluster, host: string): number[] {
    const player = steadyPlayer({ ...cluster, ...flushing, producer: { recordsPerSecond: 20, ...cluster.producer } });
    issue(player, { type: 'slowDisk', machine: host, factor: 50 });
    const before = acknowledgedOf(player);
    const counts = Array.from({ length: 200 }, () => {
      playFor(player, 10);
      const partitions = mapValues(required(brokerInProcess(machineOf(player, host).process.state), host).partitions);
      return acknowledgedOf(player) - required(partitions[0], 'a replica').log.recoveryPoint;
    });
    expect(acknowledgedOf(player)).toBeGreaterThan(before);
    return counts.filter((count) => count > 0);
  }

  test.each([
    ['the leader', '1', 'b1'],
    ['the leader', 'all', 'b1'],
    ['a follower', 'all', 'b2'],
  ])('acknowledges no record before %s has flushed it, with acks=%s', (_, acks, host) => {
    expect(unflushedAcknowledged({ assignment: THREE_REPLICAS, producer: { configs: { acks } } }, host)).toEqual([]);
  });

  test.each<Command>([
    { type: 'powerOff', machine: 'b1' },
    { type: 'failDisk', machine: 'b1' },
  ])('sends no waiting response after $type during the flush', (fault) => {
    const player = steadyPlayer({ ...flushing, assignment: ONE_REPLICA, producer: { recordCount: 1 } });
    issue(player, { type: 'slowDisk', machine: 'b1', factor: 100 });
    issue(player, { type: 'produce', client: 'p', topic: 'orders', partition: 0, key: null, value: 'unflushed' });
    playFor(player, 100);
    expect(machineOf(player, 'b1').disk.flushing.size).toBeGreaterThan(0);
    issue(player, fault);
    playFor(player, 2000);
    expect(acknowledgedOf(player)).toBe(1);
  });
});
