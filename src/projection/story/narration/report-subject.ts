import type { HostName } from '../../../engine/kernel/units.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { EventView, PartitionKey } from '../../view.ts';
import type { Situation } from './situation.ts';

/** What a report or a lesson's paragraph is about. A field that is left out matches any value. */
export interface ReportSubject {
  readonly kind:
    /** A server's process, or what a client sends or reads. */
    | 'machine'
    /** The controllers or ZooKeeper servers, and which one is in charge. */
    | 'controlPlane'
    /** A session that is running out or has expired. */
    | 'session'
    | 'link'
    | 'listeners'
    | 'zone'
    /** The records of a partition, and whether it can be written and read. */
    | 'partition'
    | 'replica'
    /** A record, a transaction marker, or the gap that one has left. */
    | 'record'
    | 'leader'
    | 'isr'
    | 'highWatermark'
    /** The high watermark that one replica knows. */
    | 'ownHighWatermark'
    | 'logEnd'
    /** The records of a replica that are only in the page cache. */
    | 'unflushed'
    /** The parts of a replica that only Disk draws. A segment is named by its base offset. */
    | 'pageCache'
    | 'disk'
    | 'segment'
    | 'index'
    | 'batch'
    | 'highWatermarkCheckpoint'
    | 'recoveryPointCheckpoint'
    | 'leaderEpochCheckpoint'
    | 'lastStableOffset'
    /** The members of a group and their assignment. */
    | 'group'
    /** The coordinator's list of a group's members. */
    | 'members'
    | 'committedOffset'
    | 'position'
    | 'lag'
    /** The records that a producer holds until they are acknowledged. */
    | 'buffer'
    | 'producerEpoch'
    /** The parts of a producer that only Producer draws. */
    | 'partitioner'
    | 'batches'
    | 'inFlight'
    /** The sequence number that a leader expects next. */
    | 'nextSequence'
    /** A row of the comparison of codecs. */
    | 'codec'
    /** The parts of the control plane that only Controllers draws. A znode and a watch are named by their path. */
    | 'metadataLog'
    | 'metadataRecord'
    | 'metadataHighWatermark'
    | 'snapshot'
    | 'election'
    | 'observer'
    | 'ensemble'
    | 'znode'
    | 'watch'
    | 'controllerSteps'
    | 'failovers'
    /** The parts that Cluster draws only under load. A gauge is named by its resource, and a chart by what it shows. */
    | 'load'
    | 'gauge'
    | 'chart';
  readonly host?: HostName;
  /** The other end of a link. */
  readonly peer?: HostName;
  readonly key?: PartitionKey;
  readonly offset?: number;
  readonly groupId?: string;
  readonly rack?: string;
  /** The name of a codec, a gauge or a chart, or the path of a znode. */
  readonly name?: string;
}

const FIELDS = ['kind', 'host', 'peer', 'key', 'offset', 'groupId', 'rack', 'name'] as const;

/** Returns the link between two machines, which is the same in both directions. */
export function linkSubject(a: HostName, b: HostName): ReportSubject {
  return a < b ? { kind: 'link', host: a, peer: b } : { kind: 'link', host: b, peer: a };
}

/** Returns whether a report is about one of a paragraph's subjects. Without a paragraph, every report is. */
export function isAbout(
  { about = [] }: { readonly about?: readonly ReportSubject[] },
  subjects: readonly ReportSubject[] | null | undefined,
): boolean {
  return subjects?.some((subject) => about.some((one) => overlaps(one, subject))) ?? true;
}

function overlaps(a: ReportSubject, b: ReportSubject): boolean {
  return FIELDS.every((field) => a[field] === undefined || b[field] === undefined || a[field] === b[field]);
}

/** Returns what the headline on a partition's situation is about. */
export function subjectsOfSituation(situation: Situation): readonly ReportSubject[] {
  if (situation.kind === 'empty') return [];
  if (situation.kind === 'noQuorum') return [{ kind: 'controlPlane' }];
  const { key } = situation;
  const parts = (...kinds: readonly ReportSubject['kind'][]): ReportSubject[] => kinds.map((kind) => ({ kind, key }));
  const replicas = (ids: readonly number[]): ReportSubject[] =>
    ids.map((id) => ({ kind: 'replica', key, host: brokerHost(id) }));
  switch (situation.kind) {
    case 'lost':
    case 'deleting':
      return parts('partition');
    case 'rolledBack':
      return parts('partition', 'highWatermark');
    case 'leaderDown': {
      const hosts = situation.leader === null ? [] : [brokerHost(situation.leader.brokerId)];
      const kinds =
        situation.outage.awaits === 'sessionExpiry' ? (['machine', 'session'] as const) : (['machine'] as const);
      return [...parts('partition', 'leader'), ...hosts.flatMap((host) => kinds.map((kind) => ({ kind, host })))];
    }
    case 'notifying':
    case 'elected':
      return [...parts('leader'), ...replicas([situation.brokerId])];
    case 'diverged':
      return replicas([situation.brokerId]);
    case 'waiting':
      return [...parts('highWatermark', 'isr'), ...replicas(situation.brokerIds)];
    case 'catchingUp':
    case 'rejoined':
      return [...parts('isr'), ...replicas([situation.brokerId])];
    case 'belowMinIsr':
      return parts('partition', 'isr');
    case 'underReplicated':
      return [...parts('isr'), ...replicas(situation.missing)];
    case 'moving':
      return [...parts('partition'), ...replicas(situation.missing)];
    case 'healthy':
      return parts('leader', 'isr');
  }
}

/** Returns what a sentence that reports just this event is about. */
export function subjectsOfEvent(entry: EventView): readonly ReportSubject[] {
  const { host, event } = entry;
  const key = partitionOf(entry);
  const ofPartition = key === null ? {} : { key };
  switch (event.type) {
    case 'ControllerActivated':
    case 'ControllerElected':
    case 'ZooKeeperLeaderEstablished':
    case 'ZooKeeperQuorumLost':
    case 'VotersChanged':
      return [{ kind: 'controlPlane' }];
    case 'ZooKeeperSessionLost':
      return [{ kind: 'session', host }];
    case 'LogTruncated':
      return [{ kind: 'replica', ...ofPartition, host }];
    case 'LogCleaned':
      return [
        { kind: 'partition', ...ofPartition },
        { kind: 'record', ...ofPartition },
      ];
    case 'SegmentsDeleted':
    case 'ReassignmentStarted':
    case 'ReassignmentCompleted':
      return [{ kind: 'partition', ...ofPartition }];
    case 'ZoneFailed':
      return [{ kind: 'zone' }];
    case 'ProcessKilled':
    case 'ProcessPaused':
    case 'ProcessExited':
    case 'PoweredOff':
    case 'LogDirFailed':
    case 'RecordsFailed':
    case 'ProducerFailed':
    case 'ConsumerFailed':
    case 'ClientStartFailed':
      return [{ kind: 'machine', host }];
    default:
      return [];
  }
}
