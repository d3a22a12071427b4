import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { EPOCH_MS } from '../../scenario/format/building-blocks.ts';
import { composeFile } from '../export/compose-file.ts';
import { realQuorumOf } from '../export/real-cluster.ts';
import { importTexts } from './import.test-support.ts';

const label = fc.constantFrom('east', 'no', '007', "it's $HOME", 'a "b" #c', '서울=1', '${A}', '--x');
const choices = fc.record({
  ids: fc.uniqueArray(fc.nat(100), { minLength: 1, maxLength: 6 }).map((ids) => ids.toSorted((a, b) => a - b)),
  layout: fc.constantFrom('zookeeper', 'dedicated', 'combined', 'dynamic'),
  serverCount: fc.constantFrom(1, 3, 5),
  racks: fc.array(label, { maxLength: 3 }),
  names: fc.subarray(['orders', 'a.b', 'C_d']),
  factor: fc.integer({ min: 1, max: 3 }),
  acks: fc.constantFrom('0', '1', 'all'),
  rate: fc.constantFrom(0.5, 3, 17, 200),
  group: label,
});

const clusters = choices.map(({ ids, layout, serverCount, racks, names, factor, acks, rate, group }): ClusterSpec => {
  const zone = (i: number): { rack?: string } => (racks.length === 0 ? {} : { rack: racks[i % racks.length] ?? '' });
  const servers = Array.from({ length: serverCount }, (_, i) =>
    layout === 'combined' && ids[i] !== undefined ? { nodeId: ids[i] } : { nodeId: 200 + i, ...zone(i) },
  );
  const replicationFactor = Math.min(factor, ids.length);
  const assignment = Object.fromEntries(ids.map((_, i) => [i, [...ids, ...ids].slice(i, i + replicationFactor)]));
  const dynamic = { dynamicQuorum: true, controllers: [...servers, { nodeId: 300, observer: true }].slice(0, 5) };
  return {
    ...(layout === 'zookeeper'
      ? {
          mode: 'zookeeper',
          zookeeperServers: serverCount,
          ...(racks.length === 0 ? {} : { zookeeperRacks: servers.map((_, i) => zone(i).rack ?? '') }),
        }
      : { mode: 'kraft', controllers: servers, ...(layout === 'dynamic' ? dynamic : {}) }),
    brokers: ids.map((brokerId, i) => ({ brokerId, ...zone(i) })),
    brokerConfigs: {
      'offsets.topic.replication.factor': String(replicationFactor),
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.min.isr': '1',
      ...(layout === 'zookeeper'
        ? {}
        : { 'share.coordinator.state.topic.replication.factor': '1', 'share.coordinator.state.topic.min.isr': '1' }),
      'group.initial.rebalance.delay.ms': '0',
      'auto.create.topics.enable': 'true',
    },
    timing: 'kafka',
    epochMs: EPOCH_MS,
    topics: names.map((topic) => ({
      topic,
      partitionCount: ids.length,
      replicationFactor,
      assignment,
      configs: { 'cleanup.policy': 'compact,delete' },
    })),
    producers: names.map((topic, i) => ({
      name: `P-${topic}`,
      ...zone(i),
      config: { topic, configs: { acks }, recordsPerSecond: rate, keyCount: rate > 20 ? 0 : i, valueBytes: 9 },
    })),
    consumers: names.map((topic, i) => ({
      name: `c-${topic}`,
      ...zone(i),
      config: {
        topic,
        ...(i === 0 ? {} : { moreTopics: names.slice(0, i) }),
        group,
        configs: { 'client.rack': group },
      },
    })),
  };
});

test('an exported Compose file imports as the same cluster', async () => {
  await fc.assert(
    fc.property(clusters, (cluster) => {
      const text = composeFile({
        title: 'Round trip',
        zookeeperServers: 0,
        ...cluster,
        ...(cluster.mode === 'kraft' ? { quorum: realQuorumOf({ cluster, seed: 1 }) } : {}),
        brokers: cluster.brokers.map(({ brokerId, rack = null }) => ({ brokerId, rack })),
        dynamicConfigs: [],
        topics: cluster.topics.map(({ topic, configs = {}, assignment = {} }) => ({
          topic,
          configs,
          assignment: Object.values(assignment),
        })),
      });
      expect(importTexts(text).cluster).toEqual(cluster);
    }),
    { numRuns: 60 },
  );
});
