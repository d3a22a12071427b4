import type {
  BrokerView,
  PartitionView,
  ProcessView,
  ReplicaView,
  MetadataView,
  View,
} from '../../../projection/view.ts';
import { brokerByHost } from '../../../app/store/selectors.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { nextOffsetsOf } from '../../../projection/leading-replica.ts';
import type { ModeStrings, SessionFault } from '../../i18n/mode-strings.ts';
import { isCut, partitionsByKey } from '../../../projection/lookup.ts';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import type { ReplicaStatus } from '../../../projection/diagnosis/replica-status.ts';

/**
 * A broker's displayed state. A `zombie` still acts as leader although it is no longer registered in ZooKeeper. An
 * `isolated` broker has lost its links to all brokers or all ZooKeeper servers.
 */
export type BrokerAppearance = 'live' | 'dead' | 'zombie' | 'isolated' | 'paused' | 'starting' | 'recovering';

export type MachineAppearance = Extract<BrokerAppearance, 'live' | 'dead' | 'isolated' | 'paused'>;

/** Returns a broker's displayed state, taking cut network links into account. */
export function brokerAppearanceInCluster(
  broker: BrokerView,
  view: Pick<View, 'metadata' | 'links' | 'brokers' | 'quorum'>,
): BrokerAppearance {
  const appearance = brokerAppearance(broker, view.metadata);
  return appearance === 'live' && isCutOff(broker.host, view) ? 'isolated' : appearance;
}

/** Returns the displayed state of a machine that is not a broker. `peers` are the machines that it needs to reach. */
export function machineAppearance(
  machine: { readonly host: string; readonly process: ProcessView },
  peers: readonly { readonly host: string }[],
  links: View['links'],
): MachineAppearance {
  const { host, process } = machine;
  if (process === 'killed' || process === 'stopped' || process === 'off') return 'dead';
  if (process === 'paused') return 'paused';
  const others = peers.filter((peer) => peer.host !== host);
  return links.length > 0 && others.length > 0 && others.every((peer) => isCut(links, host, peer.host))
    ? 'isolated'
    : 'live';
}

/** Returns the displayed state of the broker on a host, or null if there is none. */
export function appearanceOfHost(view: View, host: string): BrokerAppearance | null {
  const broker = brokerByHost(view, host);
  return broker === null ? null : brokerAppearanceInCluster(broker, view);
}

/** Checks whether all links to the other brokers, or all links to ZooKeeper, are cut. */
function isCutOff(
  host: string,
  { links, brokers, quorum: ensemble }: Pick<View, 'links' | 'brokers' | 'quorum'>,
): boolean {
  if (links.length === 0) return false;
  const cutFromAll = (peers: readonly string[]): boolean =>
    peers.length > 0 && peers.every((peer) => isCut(links, host, peer));
  const others = brokers.filter((other) => other.host !== host).map((other) => other.host);
  return (
    (others.length > 1 && cutFromAll(others)) ||
    cutFromAll(ensemble.servers.flatMap((server) => (server.host === host ? [] : server.host)))
  );
}

export function brokerAppearance(broker: BrokerView, metadata: MetadataView): BrokerAppearance {
  if (broker.process === 'killed' || broker.process === 'stopped' || broker.process === 'off') return 'dead';
  if (broker.recovering) return 'recovering';
  if (broker.process === 'starting') return 'starting';
  const isUnregistered = metadata.known && !metadata.liveBrokers.includes(broker.brokerId);
  if (isUnregistered && broker.replicas.some((replica) => replica.role === 'leader')) return 'zombie';
  return broker.process === 'paused' ? 'paused' : 'live';
}

/**
 * A replica's displayed role. `ghost` is a stale leader; `coming` and `going` are being added or removed by a
 * reassignment.
 */
export type ReplicaAppearance = 'leader' | 'ghost' | 'isr' | 'out' | 'coming' | 'going';

export function replicaAppearance(
  replica: ReplicaView,
  partition: PartitionView,
  broker: Pick<BrokerView, 'brokerId'>,
  isDead: boolean,
): ReplicaAppearance {
  const isCurrentLeader = partition.leader === broker.brokerId;
  if (isDead || replica.role === 'failed')
    return partition.leader === broker.brokerId ? 'ghost' : inIsr(partition, broker);
  if (replica.role === 'leader') return isCurrentLeader ? 'leader' : 'ghost';
  return inIsr(partition, broker);
}

function inIsr(partition: PartitionView, broker: Pick<BrokerView, 'brokerId'>): ReplicaAppearance {
  // A partition that is being created has no ISR yet.
  if (partition.leader === null) return 'coming';
  if (partition.removing.includes(broker.brokerId)) return 'going';
  if (partition.adding.includes(broker.brokerId) && !partition.isr.includes(broker.brokerId)) return 'coming';
  return partition.isr.includes(broker.brokerId) ? 'isr' : 'out';
}

/** Returns the leader that the metadata names if that broker is unresponsive, otherwise null. */
export function unresponsiveLeader(view: View, key: string | null): number | null {
  const partition = partitionsByKey(view.partitions).get(key ?? '');
  if (partition === undefined) return null;
  const diagnosis = diagnosisOf(partition, view);
  return diagnosis.kind === 'unavailable' && diagnosis.cause === 'leaderDown' ? partition.leader : null;
}

export interface RoleSummary {
  /**
   * `stale`: differs from ZooKeeper. `hollow`: matches ZooKeeper, but the leader is unresponsive or this broker is a
   * zombie.
   */
  readonly kind: 'agrees' | 'hollow' | 'stale' | 'disk' | 'noMetadata';
  readonly title: string;
  readonly detail: string;
  /** A shorter detail for narrow cards. */
  readonly shortDetail?: string;
  /** A shorter title. It keeps the "on disk" prefix. */
  readonly short: string;
  /** The shortest title, for use below a caption or on a narrow card. */
  readonly least: string;
  /** The glossary term of the titles and of the details, if they name a leader epoch. */
  readonly titleTerm?: 'leaderEpoch';
  readonly detailTerm?: 'leaderEpoch';
  /** The shortest title and detail without their epoch, which is also shown under the tank. */
  readonly bareTitle?: string;
  readonly bareDetail?: string;
}

/** Summarises a broker's metadata for a partition and compares it with the committed metadata. */
export function summarizeRole(
  strings: Dictionary,
  input: {
    broker: BrokerView;
    replica: ReplicaView | null;
    partition: PartitionView;
    metadata: MetadataView;
    appearance: BrokerAppearance;
    isLeaderUnresponsive: boolean;
    activity: ReplicaStatus['activity'];
  },
): RoleSummary {
  const { replica, partition, metadata } = input;
  const modeStrings = strings.modes[input.broker.registration === undefined ? 'zookeeper' : 'kraft'];
  const roleText = strings.stage.roleText;
  if (replica === null)
    return {
      kind: 'noMetadata',
      title: roleText.nothing,
      detail: roleText.nothingOf(partition.key),
      short: roleText.nothing,
      least: roleText.least.nothing,
    };
  if (input.appearance === 'dead') return summarizeDisk(strings, replica);
  if (replica.role === 'failed')
    return {
      ...summarizeDisk(strings, replica),
      title: roleText.dirOffline,
      short: roleText.short.dirOffline,
      least: roleText.short.dirOffline,
    };
  if (replica.role === 'none' || replica.leaderEpoch < 0)
    return {
      kind: 'noMetadata',
      title: roleText.noMetadata,
      ...committedDetail(strings, modeStrings, partition, metadata),
      short: roleText.noMetadata,
      least: roleText.least.noMetadata,
    };
  const leads = replica.role === 'leader';
  const agrees = metadata.known && partition.leader === replica.leader && partition.leaderEpoch === replica.leaderEpoch;
  const but = input.isLeaderUnresponsive
    ? { detail: roleText.leaderUnresponsive, shortDetail: roleText.short.leaderUnresponsive }
    : input.appearance === 'zombie'
      ? { detail: modeStrings.sessionless, shortDetail: modeStrings.session.none }
      : null;
  const bareTitle = leads ? roleText.least.leads : roleText.least.follows(replica.leader);
  const min = roleText.withEpoch(bareTitle, replica.leaderEpoch);
  // Metadata that agrees with the controller's needs no comment.
  if (agrees && but === null && replica.leader >= 0) {
    const title = leads ? roleText.leader : roleText.follower;
    return {
      kind: 'agrees',
      title,
      detail: leads ? strings.stage.simple.statuses[input.activity] : roleText.leaderIs(replica.leader),
      short: title,
      least: title,
    };
  }
  return {
    kind: agrees ? 'hollow' : metadata.known ? 'stale' : 'noMetadata',
    title: leads
      ? roleText.leads(replica.leaderEpoch)
      : replica.leader < 0
        ? roleText.leaderless(replica.leaderEpoch)
        : roleText.follows(replica.leader, replica.leaderEpoch),
    ...(agrees ? (but ?? { detail: '' }) : committedDetail(strings, modeStrings, partition, metadata)),
    short: min,
    least: min,
    titleTerm: 'leaderEpoch',
    bareTitle,
  };
}

function summarizeDisk(strings: Dictionary, replica: ReplicaView): RoleSummary {
  const roleText = strings.stage.roleText;
  const lastEpoch = replica.epochs[replica.epochs.length - 1]?.epoch ?? replica.leaderEpoch;
  const [detail, shortDetail] = [
    diskDetail(roleText, replica),
    diskDetail({ ...roleText.short, empty: roleText.least.empty }, replica),
  ];
  if (lastEpoch < 0)
    return { kind: 'disk', title: roleText.empty, detail: '', short: roleText.empty, least: roleText.least.empty };
  const title =
    replica.role === 'leader' ? roleText.diskLeads(replica.leaderEpoch) : roleText.lastEpochOnDisk(lastEpoch);
  const bare = replica.role === 'leader' ? { bareTitle: roleText.least.leads } : null;
  const min = bare === null ? strings.stage.epoch(lastEpoch) : roleText.withEpoch(bare.bareTitle, replica.leaderEpoch);
  return {
    kind: 'disk',
    title,
    detail,
    shortDetail,
    short: `${roleText.least.disk} ${min}`,
    least: min,
    titleTerm: 'leaderEpoch',
    ...bare,
  };
}

type DiskStrings = Pick<Dictionary['stage']['roleText'], 'diverged' | 'empty' | 'keeps' | 'cachedOnly'>;

function diskDetail(
  roleText: DiskStrings,
  { divergedFrom, logStartOffset, flushedOffset, logEndOffset }: ReplicaView,
): string {
  if (divergedFrom !== null) return roleText.diverged(divergedFrom);
  if (logEndOffset <= logStartOffset) return roleText.empty;
  const [first, last] = [Math.max(logStartOffset, flushedOffset), logEndOffset - 1];
  return first > last ? roleText.keeps(last) : roleText.cachedOnly(first === last ? String(last) : `${first}–${last}`);
}

function committedDetail(
  strings: Dictionary,
  modeStrings: ModeStrings,
  partition: PartitionView,
  metadata: MetadataView,
): Pick<RoleSummary, 'detail' | 'shortDetail' | 'detailTerm' | 'bareDetail'> {
  const roleText = strings.stage.roleText;
  const { leader, leaderEpoch } = partition;
  if (!metadata.known || leader === null) return { detail: modeStrings.metadataUnknown };
  return {
    detail: leader < 0 ? roleText.staleLeaderless(leaderEpoch) : roleText.cluster(leader, leaderEpoch),
    shortDetail: roleText.withEpoch(roleText.short.cluster(leader), leaderEpoch),
    detailTerm: 'leaderEpoch',
    bareDetail: roleText.short.cluster(leader),
  };
}

export interface ConsumerMarker {
  readonly name: string;
  readonly at: number;
}

/**
 * Returns the consumers' positions in a broker's replica, with names short enough for a tag. A stopped consumer is
 * marked on the leader, at its group's committed offset.
 */
export function consumerMarkers(
  view: Pick<View, 'consumers' | 'groups'>,
  replica: Pick<ReplicaView, 'key' | 'role'>,
  brokerId: number,
): ConsumerMarker[] {
  return view.consumers.flatMap((consumer, i) => {
    const at = nextOffsetsOf(view, consumer).find(({ key }) => key === replica.key)?.position ?? null;
    const source = consumer.positions.find(({ key }) => key === replica.key)?.leader;
    const isHere = source === undefined ? replica.role === 'leader' : source === brokerId;
    return at !== null && isHere ? [{ name: `C${i + 1}`, at }] : [];
  });
}

/** Returns the displayed state of a broker's ZooKeeper session. */
export function sessionAppearance(
  broker: BrokerView,
  view: Pick<View, 'links' | 'quorum' | 'metadata'>,
): {
  readonly whole: boolean;
  readonly word: SessionFault | null;
} {
  const registered = view.metadata.liveBrokers.includes(broker.brokerId);
  const servers = view.quorum.servers.filter(({ host }) => host !== broker.host);
  const cuts = servers.filter((server) => isCut(view.links, broker.host, server.host)).length;
  const isolated = cuts > 0 && cuts === servers.length;
  if (isolated) return { whole: false, word: registered ? 'cut' : 'cutExpired' };
  // A paused broker has not noticed that its session expired.
  if (broker.process === 'paused' && !registered) return { whole: false, word: 'expired' };
  if (broker.session === 'connected') return { whole: true, word: null };
  if (broker.process === 'running' || broker.process === 'paused')
    return { whole: false, word: broker.session === 'expired' ? 'expired' : 'lost' };
  if (broker.session === 'connecting') return { whole: false, word: 'connecting' };
  if (registered) return { whole: false, word: 'lost' };
  const neverRan = broker.process === 'off' && broker.processSinceUs === 0;
  return {
    whole: false,
    word: neverRan || broker.process === 'starting' || broker.process === 'stopped' ? 'none' : 'expired',
  };
}
