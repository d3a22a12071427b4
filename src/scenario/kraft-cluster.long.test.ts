import { describe, expect, test } from 'vitest';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { newPlayer, issueCommandNow, playUntil } from '../runtime/in-process/player.ts';
import { defaultCluster } from './built-in/default-cluster.ts';
import type { Command } from '../engine/world/command.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import { directoryIdOf, controllersOf } from '../engine/world/control-plane-spec.ts';

const SETTLE_MS = 25_000;

/** Starts a KRaft cluster in which `orders-0` is on brokers 1, 2 and 3, needs two of them, and is being written. */
function startCluster(changes: Partial<ClusterSpec> = {}) {
  const trace: TraceRecord[] = [];
  const topic = { topic: 'orders', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 2, 3] } };
  const producer = { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 10 };
  const cluster: ClusterSpec = {
    mode: 'kraft',
    brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'kafka',
    epochMs: 1_700_000_000_000,
    topics: [{ ...topic, configs: { 'min.insync.replicas': '2' } }],
    producers: [{ name: 'producer-1', config: producer }],
    consumers: [],
    ...changes,
  };
  const player = newPlayer(
    { ...defaultCluster, cluster, commands: [], claims: [] },
    { onTrace: (record) => trace.push(record) },
  );
  /** Issues commands, lets the cluster settle, and returns the events since. */
  const run = (...commands: Command[]) => {
    const from = trace.length;
    for (const command of commands) expect(issueCommandNow(player, command)).toBeNull();
    playUntil(player, player.world.nowUs / 1000 + SETTLE_MS);
    expect(violationsOf(player.checker)).toEqual([]);
    return trace.slice(from).map(({ event }) => event);
  };
  run();
  const image = () => clusterImage(player.world);
  const active = () => `c${image().controller}`;
  const standbys = () => ['c101', 'c102', 'c103'].filter((host) => host !== active());
  return {
    run,
    image,
    active,
    standbys,
    player,
    partition: () => image().partitions.find(({ key }) => key === 'orders-0'),
  };
}

const kill = (machine: string): Command => ({ type: 'killProcess', machine });
const start = (machine: string): Command => ({ type: 'start', machine });
const cut = (from: string, to: string): Command => ({ type: 'cutLink', from, to });
const heal = (from: string, to: string): Command => ({ type: 'healLink', from, to });
const event = (type: string, fields: object = {}): unknown => expect.objectContaining({ type, ...fields });

describe('the quorum', () => {
  test('replaces a killed active controller without moving any partition leader', () => {
    const { run, active, partition } = startCluster();
    const [before, host] = [partition(), active()];
    const events = run(kill(host));
    expect(events).toContainEqual(event('ControllerActivated'));
    expect(active()).not.toBe(host);
    expect(partition()).toEqual(before);
  });

  test('keeps its epoch when an isolated standby returns, because the standby wins no pre-vote', () => {
    const { run, image, standbys, active } = startCluster();
    const { controllerEpoch } = image();
    const [isolated = '', other = ''] = standbys();
    const peers = [active(), other];
    expect(run(...peers.map((peer) => cut(isolated, peer)))).toContainEqual(
      event('RaftRoleChanged', { role: 'Prospective' }),
    );
    run(...peers.map((peer) => heal(isolated, peer)));
    expect(image().controllerEpoch).toBe(controllerEpoch);
  });

  test('has no leader without a majority, while brokers keep accepting writes', () => {
    const { run, image, standbys } = startCluster();
    expect(run(...standbys().map(kill))).toContainEqual(
      event('RaftRoleChanged', { role: 'Resigned', reason: 'checkQuorum' }),
    );
    expect(image().controller).toBeNull();
    expect(run()).toContainEqual(event('RecordsAcknowledged'));
  });

  test('truncates the records that an isolated leader could not commit', () => {
    const { run, active, standbys } = startCluster();
    const [host, peers] = [active(), standbys()];
    run(...peers.map((peer) => cut(host, peer)));
    const events = run(...peers.map((peer) => heal(host, peer)));
    expect(events).toContainEqual(event('MetadataLogTruncated', { nodeId: Number(host.slice(1)) }));
  });

  test('removes a voter from a dynamic quorum and adds it again', () => {
    const { run, standbys, player } = startCluster({ dynamicQuorum: true });
    const [host = ''] = standbys();
    const controllerId = Number(host.slice(1));
    const voter = { controllerId, directoryId: uuidToBase64(directoryIdOf(player.world.scenario, controllerId)) };
    const others = [101, 102, 103].filter((id) => id !== controllerId);
    expect(run({ type: 'removeRaftVoter', ...voter })).toContainEqual(event('VotersChanged', { voters: others }));
    expect(run({ type: 'addRaftVoter', ...voter, host })).toContainEqual(
      event('VotersChanged', { voters: expect.arrayContaining([101, 102, 103]) }),
    );
  });

  test('gives its controllers ids that no broker has', () => {
    const brokers = [{ brokerId: 101 }, { brokerId: 103 }];
    expect(controllersOf({ mode: 'kraft', brokers }).map(({ nodeId }) => nodeId)).toEqual([102, 104, 105]);
  });
});

describe('the controller', () => {
  test('fences a killed broker, moves its leadership, and unfences it after a restart', () => {
    const { run, partition } = startCluster();
    expect(run(kill('b1'))).toContainEqual(event('BrokerFenced', { brokerId: 1 }));
    expect(partition()).toMatchObject({ leader: 2, isr: [2, 3] });
    const events = run(start('b1'));
    expect(events).toContainEqual(event('UncleanShutdownDetected', { brokerId: 1 }));
    expect(events).toContainEqual(event('BrokerUnfenced', { brokerId: 1 }));
    expect(partition()?.isr).toHaveLength(3);
  });

  test('recognizes a clean restart', () => {
    const { run } = startCluster();
    const events = [...run({ type: 'stopProcess', machine: 'b1' }), ...run(start('b1'))];
    expect(events).toContainEqual(event('LeaderElected', { strategy: 'controlledShutdown' }));
    expect(events).not.toContainEqual(event('UncleanShutdownDetected'));
  });

  test('elects an eligible leader replica in place of a last ISR member that lost power', () => {
    const { run, partition } = startCluster();
    run({ type: 'pauseProcess', machine: 'b3' });
    run({ type: 'pauseProcess', machine: 'b2' });
    expect(partition()).toMatchObject({ isr: [1], elr: [2] });
    run({ type: 'powerOff', machine: 'b1' });
    run(start('b1'));
    expect(partition()).toMatchObject({ leader: -1, isr: [], elr: [2] });
    expect(run({ type: 'resumeProcess', machine: 'b2' })).toContainEqual(
      event('LeaderElected', { leader: 2, strategy: 'eligible' }),
    );
  });
});
