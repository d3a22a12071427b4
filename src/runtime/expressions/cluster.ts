import { FEATURES } from '../../engine/protocol/features.ts';
import type { BrokerView, ProcessView, View } from '../../projection/view.ts';
import type { ExpressionFunction } from './functions.ts';

/** Expression functions for machines and the cluster. */
export const CLUSTER_FUNCTIONS = {
  controller: {
    least: 0,
    most: 0,
    read: ({ view }) => (view.metadata.known ? (view.metadata.controller ?? -1) : null),
  },
  controllerEpoch: {
    least: 0,
    most: 0,
    read: ({ view }) => (view.metadata.known ? view.metadata.controllerEpoch : null),
  },
  brokers: { least: 0, most: 0, read: ({ view }) => (view.metadata.known ? view.metadata.liveBrokers : null) },
  quorum: { least: 0, most: 0, read: ({ view }) => view.quorum.inQuorumCount * 2 > view.quorum.servers.length },
  inQuorum: { least: 0, most: 0, read: ({ view }) => view.quorum.inQuorumCount },
  process: { least: 1, most: 1, read: ({ view }, [host]) => processOf(view, host) },
  isCut: {
    least: 2,
    most: 2,
    read: ({ view }, [a, b]) =>
      view.links.some(
        (link) => link.cut !== 'no' && ((link.a === a && link.b === b) || (link.a === b && link.b === a)),
      ),
  },
  partitions: {
    least: 0,
    most: 1,
    read: ({ view }, [topic]) =>
      topic === undefined
        ? view.partitions.length
        : (view.topics.find((one) => one.topic === topic)?.partitionCount ?? null),
  },
  unavailable: {
    least: 0,
    most: 0,
    read: ({ view }) =>
      view.partitions.filter(({ leader }) => leader === null || !view.metadata.liveBrokers.includes(leader)).length,
  },
  config: {
    least: 2,
    most: 2,
    read: ({ view }, [topic, name]) => {
      const configs = view.topics.find((one) => one.topic === topic)?.configs ?? {};
      return typeof name === 'string' && Object.hasOwn(configs, name) ? (configs[name] ?? null) : null;
    },
  },
  dirtyBytes: {
    least: 1,
    most: 1,
    read: ({ view }, [host]) => view.brokers.find((one) => one.host === host)?.disk.dirtyBytes ?? null,
  },
  flushedBytes: {
    least: 1,
    most: 1,
    read: ({ view }, [host]) => view.brokers.find((one) => one.host === host)?.disk.flushedBytes ?? null,
  },
  isDiskFull: { least: 1, most: 1, read: ({ view }, [host]) => isFull(view.brokers.find((one) => one.host === host)) },
  truncation: { least: 0, most: 0, read: ({ view }) => view.run.features.truncation ?? FEATURES.truncation },
  lost: { least: 0, most: 0, read: ({ lostCount }) => lostCount },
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
