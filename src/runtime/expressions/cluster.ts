import { FEATURES } from '../../engine/protocol/features.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { mostAdvancedLoader } from '../../engine/world/quorum-image.ts';
import { hasQuorum, voterCountOf, type BrokerView, type ProcessView, type View } from '../../projection/view.ts';
import type { ExpressionFunction } from './functions.ts';
import { configRows } from '../../projection/configs/config-rows.ts';
import { TRAFFIC_KINDS } from '../../projection/zones-view.ts';
import { connectionOf } from '../../projection/network-view.ts';
import { formatAddress } from '../../engine/kernel/address.ts';
import { composeLines } from './compose-lines.ts';

/** Expression functions for machines and the cluster. */
export const CLUSTER_FUNCTIONS = {
  controller: {
    min: 0,
    max: 0,
    read: ({ view }) => (view.metadata.known ? (view.metadata.controller ?? -1) : null),
  },
  controllerHost: {
    min: 0,
    max: 0,
    read: ({ view: { run, metadata } }) =>
      metadata.controller === null
        ? null
        : (run.servers.find(
            ({ brokerId, quorumId }) => (run.mode === 'kraft' ? quorumId : brokerId) === metadata.controller,
          )?.host ?? null),
  },
  metadataOffset: {
    min: 1,
    max: 1,
    read: ({ view }, [id]) => {
      const registration = view.brokers.find(({ brokerId }) => brokerId === id)?.registration;
      return registration === undefined ? null : (registration.metadataOffset ?? -1);
    },
  },
  featureLevel: {
    min: 1,
    max: 1,
    read: ({ world }, [name]) => {
      const image = mostAdvancedLoader(world)?.image;
      return image === undefined ? null : (mapGet(image.features, String(name)) ?? 0);
    },
  },
  controllerEpoch: {
    min: 0,
    max: 0,
    read: ({ view }) => (view.metadata.known ? view.metadata.controllerEpoch : null),
  },
  brokers: { min: 0, max: 0, read: ({ view }) => (view.metadata.known ? view.metadata.liveBrokers : null) },
  brokerCount: { min: 0, max: 0, read: ({ view }) => view.brokers.length },
  producerCount: { min: 0, max: 0, read: ({ view }) => view.producers.length },
  isRegistered: {
    min: 1,
    max: 1,
    read: ({ view }, [id]) =>
      view.brokers.some(
        ({ brokerId, session }) =>
          brokerId === id && session === 'connected' && view.metadata.liveBrokers.includes(brokerId),
      ),
  },
  quorum: { min: 0, max: 0, read: ({ view }) => hasQuorum(view.quorum) },
  inQuorum: { min: 0, max: 0, read: ({ view }) => view.quorum.inQuorumCount },
  voterCount: { min: 0, max: 0, read: ({ view }) => voterCountOf(view.quorum) },
  lostVotes: {
    min: 0,
    max: 0,
    read: ({ view }) => view.quorum.servers.filter((one) => one.hasLostVote === true).length,
  },
  process: { min: 1, max: 1, read: ({ view }, [host]) => processOf(view, host) },
  zone: {
    min: 1,
    max: 1,
    read: ({ view }, [rack]) => {
      const zone = view.zones.find((one) => one.rack === rack);
      return zone === undefined ? null : zone.isOff ? 'off' : zone.isIsolated ? 'isolated' : 'on';
    },
  },
  crossZone: {
    min: 2,
    max: 2,
    read: ({ view }, [key, name]) => {
      const kind = TRAFFIC_KINDS.find((one) => one === name);
      return kind === undefined ? null : Math.round(view.crossZoneTraffic.find((one) => one.key === key)?.[kind] ?? 0);
    },
  },
  connection: {
    min: 1,
    max: 1,
    read: ({ view }, [name]) => {
      const client = view.network?.clients.find(({ host }) => host === name);
      return client === undefined ? null : connectionOf(client);
    },
  },
  leaderAddress: {
    min: 1,
    max: 1,
    read: ({ view }, [name]) =>
      view.network?.clients.find(({ host }) => host === name)?.leaders.map(formatAddress)[0] ?? '',
  },
  composeLines: {
    min: 1,
    max: 1,
    read: ({ view }, [name]) => {
      const broker = view.network?.brokers.find(({ host }) => host === name);
      return broker === undefined ? null : composeLines(broker);
    },
  },
  isCut: {
    min: 2,
    max: 2,
    read: ({ view }, [a, b]) =>
      view.links.some(
        (link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)),
      ),
  },
  partitions: {
    min: 0,
    max: 1,
    read: ({ view }, [topic]) =>
      topic === undefined
        ? view.partitions.length
        : (view.topics.find((one) => one.topic === topic)?.partitionCount ?? null),
  },
  leaders: {
    min: 1,
    max: 1,
    read: ({ view }, [topic]) => view.partitions.flatMap((one) => (one.topic === topic ? (one.leader ?? -1) : [])),
  },
  replicationFactor: {
    min: 1,
    max: 1,
    read: ({ view }, [topic]) => {
      const counts = view.partitions.flatMap((one) => (one.topic === topic ? one.replicas.length : []));
      return counts.length === 0 ? null : Math.min(...counts);
    },
  },
  unavailable: {
    min: 0,
    max: 0,
    read: ({ view }) =>
      view.partitions.filter(({ leader }) => leader === null || !view.metadata.liveBrokers.includes(leader)).length,
  },
  config: {
    min: 2,
    max: 2,
    read: ({ view }, [topic, name]) => {
      const configs = view.topics.find((one) => one.topic === topic)?.configs;
      if (configs === undefined || typeof name !== 'string') return null;
      if (Object.hasOwn(configs, name)) return configs[name] ?? null;
      return configRows(view, { kind: 'topic', topic: String(topic) }).find((row) => row.name === name)?.value ?? null;
    },
  },
  dirtyBytes: {
    min: 1,
    max: 1,
    read: ({ view }, [host]) => view.brokers.find((one) => one.host === host)?.disk.dirtyBytes ?? null,
  },
  flushedBytes: {
    min: 1,
    max: 1,
    read: ({ view }, [host]) => view.brokers.find((one) => one.host === host)?.disk.flushedBytes ?? null,
  },
  isDiskFull: { min: 1, max: 1, read: ({ view }, [host]) => isFull(view.brokers.find((one) => one.host === host)) },
  truncation: { min: 0, max: 0, read: ({ view }) => view.run.features.truncation ?? FEATURES.truncation },
  pendingFaults: { min: 0, max: 0, read: ({ view }) => view.pendingFaults.length },
  lost: { min: 0, max: 0, read: ({ lostCount }) => lostCount },
} satisfies Readonly<Record<string, ExpressionFunction>>;

/** A disk with less free space than this counts as full. */
const PAGE_BYTES = 4096;

function isFull(broker: BrokerView | undefined): boolean | null {
  return broker === undefined ? null : (broker.disk.faults?.freeBytes ?? Infinity) < PAGE_BYTES;
}

function processOf({ brokers, quorum, producers, consumers, admins }: View, host: unknown): ProcessView | null {
  const machines: readonly { readonly host: string; readonly process: ProcessView }[] = [
    ...brokers,
    ...quorum.servers,
    ...producers,
    ...consumers,
    ...admins,
  ];
  return machines.find((one) => one.host === host)?.process ?? null;
}
