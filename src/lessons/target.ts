import { CODEC_NAMES } from '../engine/kernel/codecs.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import type { BrokerResource } from '../projection/load-view.ts';
import { brokerById } from '../projection/lookup.ts';
import { linkSubject, type ReportSubject } from '../projection/story/narration/report-subject.ts';
import type { View } from '../projection/view.ts';

/** A card of the stage, which carries the number of a lesson's paragraph. */
export type MarkedCard =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'zookeeper' }
  | { readonly kind: 'partition'; readonly key: string; readonly host: string }
  /** The card of the group's coordinator. */
  | { readonly kind: 'group'; readonly groupId: string }
  | { readonly kind: 'codec'; readonly name: string };

/** The target of a lesson's paragraph in a run. */
export interface ResolvedTarget {
  /** The stage outlines these, and the headline is about one of them. */
  readonly subjects: readonly ReportSubject[];
  readonly cards: readonly MarkedCard[];
}

type Resolver = (name: string, view: View) => ResolvedTarget | null;

const CHARTS: readonly string[] = ['throughput', 'latency', 'acknowledgment'];
const BROKER_GAUGES: readonly string[] = [
  'networkIn',
  'networkOut',
  'disk',
  'requestThreads',
] satisfies BrokerResource[];

/** The prefixes of a target, as in `isr:orders-0`. */
const PARTS: Readonly<Record<string, Resolver>> = {
  leader: partOfPartition('leader', leaderOnly),
  isr: partOfPartition('isr', ({ isr }) => isr),
  'high-watermark': (name, view) =>
    (name.includes('@') ? partOfReplica('ownHighWatermark') : partOfPartition('highWatermark', leaderOnly))(name, view),
  'log-end': partOfReplica('logEnd'),
  unflushed: partOfReplica('unflushed'),
  'page-cache': partOfReplica('pageCache'),
  disk: partOfReplica('disk'),
  index: withOffset(partOfReplica('index')),
  batch: partOfReplica('batch'),
  segment: withOffset(partOfReplica('segment')),
  'replication-offset-checkpoint': partOfReplica('highWatermarkCheckpoint'),
  'recovery-point-offset-checkpoint': partOfReplica('recoveryPointCheckpoint'),
  'leader-epoch-checkpoint': partOfReplica('leaderEpochCheckpoint'),
  'committed-offset': partOfPartition('committedOffset', leaderOnly),
  position: partOfPartition('position', leaderOnly),
  'last-stable-offset': partOfPartition('lastStableOffset', leaderOnly),
  record: (name, view) => {
    const resolve = name.includes('@') ? partOfReplica('record') : partOfPartition('record', leaderOnly);
    return name.includes('#') ? withOffset(resolve)(name, view) : null;
  },
  group: partOfGroup('group'),
  lag: partOfGroup('lag'),
  members: (groupId, view) =>
    partOfGroup('group')(groupId, view) && {
      subjects: [{ kind: 'members', groupId }],
      cards: [{ kind: 'group', groupId }],
    },
  session: partOfMachine('session'),
  listeners: partOfMachine('listeners'),
  buffer: partOfMachine('buffer'),
  'producer-epoch': partOfMachine('producerEpoch'),
  partitioner: partOfMachine('partitioner'),
  batches: partOfMachine('batches'),
  'in-flight': partOfMachine('inFlight'),
  'next-sequence': partOfPartition('nextSequence', leaderOnly),
  codec: (name) =>
    CODEC_NAMES.some((known) => known === name)
      ? { subjects: [{ kind: 'codec', name }], cards: [{ kind: 'codec', name }] }
      : null,
  load: partOfMachine('load'),
  gauge: resolveGauge,
  chart: (name, view) =>
    view.load !== null && CHARTS.includes(name) ? { subjects: [{ kind: 'chart', name }], cards: [] } : null,
  'metadata-log': partOfMachine('metadataLog'),
  snapshot: partOfMachine('snapshot'),
  observer: partOfMachine('observer'),
  'metadata-record': (name) =>
    /^\d+$/.test(name) ? ofControlPlane({ kind: 'metadataRecord', offset: Number(name) }) : null,
  znode: (name) => (DRAWN_ZNODE.test(name) ? ofControlPlane({ kind: 'znode', name }) : null),
  watch: (name) => (name === '/brokers/ids' || name === '/controller' ? ofControlPlane({ kind: 'watch', name }) : null),
  link: (name, view) => {
    const [a = '', b = ''] = name.split('~');
    return hasMachine(view, a) && hasMachine(view, b)
      ? { subjects: [linkSubject(a, b)], cards: [a, b].map((host) => ({ kind: 'machine', host })) }
      : null;
  },
  zone: (rack, view) => {
    const cards = view.brokers
      .filter((one) => one.rack === rack)
      .map(({ host }) => ({ kind: 'machine', host }) as const);
    return cards.length === 0 ? null : { subjects: [{ kind: 'zone', rack }], cards };
  },
};

/** The targets that are one part of the control plane. */
const CONTROL_PLANE_PARTS: Readonly<Record<string, ReportSubject['kind']>> = {
  quorum: 'controlPlane',
  zookeeper: 'controlPlane',
  'metadata-log': 'metadataLog',
  'metadata-high-watermark': 'metadataHighWatermark',
  election: 'election',
  observers: 'observer',
  ensemble: 'ensemble',
  'controller-steps': 'controllerSteps',
  failovers: 'failovers',
};

const DRAWN_ZNODE = /^\/(controller(_epoch)?|brokers\/ids(\/\d+)?|brokers\/topics\/[^/]+\/partitions\/\d+\/state)$/;

function ofControlPlane(subject: ReportSubject): ResolvedTarget {
  return { subjects: [subject], cards: [{ kind: 'zookeeper' }] };
}

/** Resolves a target, or returns null if the run has no such thing. */
export function resolveTarget(target: string, view: View): ResolvedTarget | null {
  const kind = Object.hasOwn(CONTROL_PLANE_PARTS, target) ? CONTROL_PLANE_PARTS[target] : undefined;
  if (kind !== undefined) return ofControlPlane({ kind });
  const [, part = '', name = ''] = /^([a-z-]+):(.*)$/.exec(target) ?? [];
  if (Object.hasOwn(PARTS, part)) return PARTS[part]?.(name, view) ?? null;
  if (view.quorum.servers.some(({ host }) => host === target) && view.brokers.every(({ host }) => host !== target))
    return {
      subjects: [{ kind: 'machine', host: target }, { kind: 'controlPlane' }],
      cards: [{ kind: 'machine', host: target }],
    };
  if (hasMachine(view, target)) return partOfMachine('machine')(target, view);
  return (target.includes('@') ? partOfReplica('replica') : partOfPartition('partition', () => []))(target, view);
}

function hasMachine({ brokers, quorum, producers, consumers }: View, name: string): boolean {
  return [...brokers, ...quorum.servers, ...producers, ...consumers].some(({ host }) => host === name);
}

function partOfMachine(kind: ReportSubject['kind']): Resolver {
  return (host, view) =>
    hasMachine(view, host) ? { subjects: [{ kind, host }], cards: [{ kind: 'machine', host }] } : null;
}

/** Resolves one machine's gauge, as in `disk@b1`, or that gauge of every machine that has one. */
function resolveGauge(target: string, { load, brokers, producers }: View): ResolvedTarget | null {
  const [name = '', chosen] = target.split('@');
  const machines: readonly { readonly host: string }[] =
    name === 'producerCpu' ? producers : BROKER_GAUGES.includes(name) ? brokers : [];
  const hosts = machines.map(({ host }) => host).filter((host) => host === (chosen ?? host));
  if (load === null || hosts.length === 0) return null;
  return {
    subjects: [{ kind: 'gauge', name, ...(chosen === undefined ? {} : { host: chosen }) }],
    cards: hosts.map((host) => ({ kind: 'machine', host })),
  };
}

type Partition = View['partitions'][number];

function leaderOnly({ leader }: Partition): readonly number[] {
  return [leader ?? -1];
}

/** The number goes on the replicas of the brokers that `brokerIdsOf` returns, or on all if it returns none. */
function partOfPartition(
  kind: ReportSubject['kind'],
  brokerIdsOf: (partition: Partition) => readonly number[],
): Resolver {
  return (key, view) => {
    const partition = view.partitions.find((one) => one.key === key);
    if (partition === undefined) return null;
    const hosts = brokerIdsOf(partition).flatMap((id) => brokerById(view, id)?.host ?? []);
    const marked = hosts.length > 0 ? hosts : partition.replicas.map(brokerHost);
    return { subjects: [{ kind, key }], cards: marked.map((host) => ({ kind: 'partition', key, host })) };
  };
}

function partOfReplica(kind: ReportSubject['kind']): Resolver {
  return (name, view) => {
    const [key = '', host = ''] = name.split('@');
    return view.brokers.some((broker) => broker.host === host && broker.replicas.some((one) => one.key === key))
      ? { subjects: [{ kind, key, host }], cards: [{ kind: 'partition', key, host }] }
      : null;
  };
}

/** Lets a name end with an offset, as in `orders-0@b1#20`. */
function withOffset(resolve: Resolver): Resolver {
  return (name, view) => {
    const [, log = name, offset] = /^(.+)#(\d+)$/.exec(name) ?? [];
    const found = resolve(log, view);
    if (found === null || offset === undefined) return found;
    return { ...found, subjects: found.subjects.map((subject) => ({ ...subject, offset: Number(offset) })) };
  };
}

function partOfGroup(kind: ReportSubject['kind']): Resolver {
  return (groupId, view) => {
    if (![...view.groups, ...view.shareGroups].some((one) => one.groupId === groupId)) return null;
    const members = view.consumers.filter(({ group, share }) => (share?.spec.group ?? group) === groupId);
    return { subjects: [{ kind, groupId }], cards: members.map(({ host }) => ({ kind: 'machine', host })) };
  };
}
