import type { Partition } from '../../../engine/broker/partition/partition.ts';
import { parsePartitionName, partitionName } from '../../../engine/kernel/partition-name.ts';
import { mapGet } from '../../../engine/kernel/persistent-map.ts';
import type { BrokerId } from '../../../engine/kernel/units.ts';
import { findProducer, lastSequence } from '../../../engine/log/producer-state.ts';
import { brokerInProcess, producerInProcess } from '../../../engine/machine/process-kinds.ts';
import type { Runner } from '../../../engine/machine/runner.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { incrementSequence } from '../../../engine/protocol/record-batch.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import { runnerOf, type World } from '../../../engine/world/world-state.ts';
import { senderConfigsOf } from '../../producer/sender-configs.ts';
import type { PartitionKey } from '../../view.ts';
import type { StoryBuilder } from '../story-builder.ts';
import { batchesOfProducer } from './accumulator-batches.ts';
import { EMPTY_QUEUE, type BatchSource } from './batch-source.ts';
import { batchesOfRealClient } from './real-client.ts';
import { RecentRequests } from './recent-requests.ts';
import {
  OPEN_ROWS,
  type FoldedRows,
  type PartitionAtBroker,
  type SenderView,
  type SenderWatch,
} from '../../producer/sender-view.ts';

const MAX_LANES = 4;
const MAX_FOLDED = 24;

const NO_BATCHES: BatchSource = {
  inside: null,
  identity: null,
  keys: [],
  followedKey: null,
  requests: [],
  rowOf: (key) => ({ ...EMPTY_QUEUE, key, leader: -1, sent: [] }),
  startsAtZero: () => false,
  queuedRecordCountOf: () => 0,
};

/** Returns what Producer draws of a client, or null if there is no such machine. The partition in focus gets a row. */
export function projectSender(
  world: World,
  { host, topic, partitionCount }: SenderWatch,
  story: StoryBuilder,
): SenderView | null {
  const runner = runnerOf(world, host);
  if (runner === undefined) return null;
  const recent = new RecentRequests(host, story);
  const source = batchSourceOf(world, runner, story, recent);
  const { focus } = story.log.watch;
  const partitions = Array.from({ length: partitionCount }, (_, i) => partitionName(topic, i));
  const keys = [...new Set([...partitions, ...source.keys])].sort(byPartition);
  const wanted = [
    ...[source.followedKey ?? story.record?.partition ?? null, focus].filter(
      (key) => key !== null && keys.includes(key),
    ),
    ...keys,
  ];
  const open = new Set([...new Set(wanted)].slice(0, OPEN_ROWS));
  const rows = keys
    .filter((key) => open.has(key))
    .map((key) => ({ ...source.rowOf(key), failure: recent.failureOf(key) }));
  // The brokers stay in view while the producer has yet to learn who leads.
  const leaders = rows.map(({ key, leader }) => (leader >= 0 ? leader : actingLeaderOf(world, key)));
  const busyIds = source.requests.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
  const brokerIds = [...new Set([...leaders, ...busyIds])].filter((id) => id >= 0).slice(0, MAX_LANES);
  const others = source.requests.filter(({ brokerId }) => !brokerIds.includes(brokerId));
  return {
    host,
    isReal: isReal(runner),
    configs: senderConfigsOf(runner),
    inside: source.inside,
    identity: source.identity,
    rows,
    folded: foldedRows(
      source,
      keys.filter((key) => !open.has(key)),
    ),
    lanes: brokerIds.map((brokerId) => ({
      brokerId,
      requests: source.requests.filter((request) => request.brokerId === brokerId),
      partitions: rows
        .filter((_, i) => leaders[i] === brokerId)
        .map(({ key }) => ({
          ...partitionAt(world, brokerId, key, source),
          verdict: recent.verdictOf(key, brokerHost(brokerId), source.identity),
        })),
    })),
    otherRequests: {
      count: others.length,
      recordCount: others.flatMap(({ batches }) => batches).reduce((sum, { recordCount }) => sum + recordCount, 0),
    },
    failure: recent.failureOf(null),
  };
}

function isReal({ environment }: Runner): boolean {
  return environment.spec.process.kind === 'external';
}

function batchSourceOf(
  world: World,
  runner: Runner,
  { frame: { sent } }: StoryBuilder,
  recent: RecentRequests,
): BatchSource {
  if (isReal(runner)) return batchesOfRealClient(world, recent.exchanges);
  const { process } = runner.state;
  const state = producerInProcess(process.state);
  if (state === null) return NO_BATCHES;
  const isOwn = sent?.client === runner.environment.spec.host && sent.atUs < world.nowUs;
  return batchesOfProducer(world, state, { sent: isOwn ? sent : null, isPaused: process.status === 'paused' });
}

function byPartition(a: PartitionKey, b: PartitionKey): number {
  const [first, second] = [parsePartitionName(a), parsePartitionName(b)];
  return first.topic === second.topic ? first.partition - second.partition : first.topic < second.topic ? -1 : 1;
}

function foldedRows({ queuedRecordCountOf }: BatchSource, keys: readonly PartitionKey[]): FoldedRows | null {
  if (keys.length === 0) return null;
  const partitions = keys.map((key) => ({ key, queuedRecordCount: queuedRecordCountOf(key) }));
  return {
    partitionCount: keys.length,
    queuedRecordCount: partitions.reduce((sum, { queuedRecordCount }) => sum + queuedRecordCount, 0),
    partitions: partitions.slice(0, MAX_FOLDED),
  };
}

function replicaAt(world: World, brokerId: BrokerId, key: PartitionKey): Partition | undefined {
  const broker = brokerInProcess(runnerOf(world, brokerHost(brokerId))?.state.process.state);
  return broker === null ? undefined : mapGet(broker.partitions, key);
}

function actingLeaderOf(world: World, key: PartitionKey): BrokerId {
  const brokerIds = serversOf(world).flatMap(({ brokerId }) => brokerId ?? []);
  return brokerIds.find((id) => replicaAt(world, id, key)?.role.kind === 'leader') ?? -1;
}

/** A leader expects sequence 0 in a newer epoch. It accepts any from a producer that it does not know, and a new one starts at 0. */
function partitionAt(
  world: World,
  brokerId: BrokerId,
  key: PartitionKey,
  { identity, startsAtZero }: BatchSource,
): Omit<PartitionAtBroker, 'verdict'> {
  const replica = replicaAt(world, brokerId, key);
  const isLeader = replica?.role.kind === 'leader';
  if (!isLeader || identity === null) return { key, isLeader, expected: null };
  const entry = findProducer(replica.log.producers.producers, identity.producerId);
  if (entry === undefined && !startsAtZero(key)) return { key, isLeader, expected: null };
  const expected =
    entry === undefined || entry.producerEpoch < identity.producerEpoch
      ? { sequence: 0, producerEpoch: identity.producerEpoch }
      : { sequence: incrementSequence(lastSequence(entry), 1), producerEpoch: entry.producerEpoch };
  return { key, isLeader, expected };
}
