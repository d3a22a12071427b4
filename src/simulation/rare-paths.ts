import type { ClusterMode } from '../engine/world/scenario.ts';
import type { TraceEvent } from '../projection/view.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { REPLICATION_MOMENTS } from './fault-schedule.ts';

/** A path through the engine that ordinary runs never take. The swarm reports how many seeds reached it. */
export interface RarePath {
  readonly name: string;
  /** The only mode that has this path. */
  readonly mode?: ClusterMode;
  isReachedBy(event: TraceEvent): boolean;
  /** The settings that raise the odds of reaching it. */
  readonly favouredBy: Partial<SwarmSettings>;
}

function on<Type extends TraceEvent['type']>(
  type: Type,
  matches: (event: Extract<TraceEvent, { type: Type }>) => boolean = () => true,
): RarePath['isReachedBy'] {
  return (event) => event.type === type && matches(event as Extract<TraceEvent, { type: Type }>);
}

const REPLICATED = { brokerCount: 3, replicationFactor: 3 } as const;
const BROKER_FAULTS: Partial<SwarmSettings> = {
  ...REPLICATED,
  faults: ['kill', 'pause', 'cut'],
  moments: REPLICATION_MOMENTS,
};
const QUORUM_FAULTS: Partial<SwarmSettings> = {
  quorumSize: 3,
  faults: ['controller', 'controller', 'controller', 'controllerPower', 'failover', 'failover', 'operator', 'kill'],
};
const TRANSACTION_FAULTS: Partial<SwarmSettings> = {
  isTransactional: true,
  faults: ['producer', 'producer', 'zombie', 'heldRequest', 'kill', 'pause', 'cut'],
  moments: ['TransactionStateChanged', 'TransactionBegun', 'TransactionOffsetsSent'],
};

const RARE_PATHS: readonly RarePath[] = [
  { name: 'truncation', isReachedBy: on('LogTruncated', ({ from, to }) => to < from), favouredBy: BROKER_FAULTS },
  {
    name: 'unclean election',
    isReachedBy: on('LeaderElected', ({ strategy }) => strategy === 'unclean'),
    favouredBy: { ...BROKER_FAULTS, allowsUnclean: true },
  },
  {
    name: 'write rejected below min ISR',
    isReachedBy: on('RequestRefused', ({ error }) => error === 'NOT_ENOUGH_REPLICAS'),
    favouredBy: { ...BROKER_FAULTS, minIsr: 2 },
  },
  {
    name: 'preferred election during faults',
    isReachedBy: on('LeaderElected', ({ strategy }) => strategy === 'preferred'),
    favouredBy: { ...BROKER_FAULTS, faults: ['election', 'election', 'cut', 'cut', 'stop'], faultCount: 12 },
  },
  { name: 'ISR change rejected', isReachedBy: on('IsrChangeRefused'), favouredBy: BROKER_FAULTS },
  {
    name: 'producer epoch bump',
    isReachedBy: on('ProducerEpochBumped'),
    favouredBy: { faults: ['cut', 'power', 'pause'] },
  },
  {
    name: 'log directory failure',
    isReachedBy: on('LogDirFailed'),
    favouredBy: { hasTwoDisks: true, faults: ['disk', 'disk', 'kill', 'operator'] },
  },
  { name: 'compaction', isReachedBy: on('LogCleaned'), favouredBy: { isCompacted: true } },
  {
    name: 'reassignment',
    isReachedBy: on('ReassignmentCompleted'),
    favouredBy: {
      brokerCount: 4,
      faults: ['operator', 'operator', 'operator', 'kill', 'pause', 'controller'],
      moments: ['ReassignmentStarted', 'IsrChangeRequested', 'LeaderElected'],
    },
  },
  {
    name: 'member lost its generation',
    isReachedBy: on('GenerationLost'),
    favouredBy: { faults: ['member', 'member', 'zombie', 'heldRequest', 'kill', 'pause'], partitionCount: 3 },
  },
  { name: 'transaction timeout', isReachedBy: on('TransactionTimedOut'), favouredBy: TRANSACTION_FAULTS },
  {
    name: 'producer fenced',
    isReachedBy: on('ProducerFailed', ({ severity }) => severity === 'fatal'),
    favouredBy: TRANSACTION_FAULTS,
  },
  {
    name: 'replaced disk',
    isReachedBy: on('DiskReplaced'),
    favouredBy: {
      ...REPLICATED,
      hasDynamicQuorum: true,
      faults: ['replaceDisk', 'replaceDisk', 'operator', 'controller', 'cut'],
    },
  },
  {
    name: 'request held back',
    isReachedBy: on('FaultTriggered'),
    favouredBy: { ...REPLICATED, isTransactional: true, faults: ['heldRequest'] },
  },
  {
    name: 'request for an earlier leader epoch',
    isReachedBy: (event) => 'error' in event && event.error === 'FENCED_LEADER_EPOCH',
    favouredBy: { ...REPLICATED, faults: ['succession', 'heldRequest'] },
  },
  {
    name: 'stale controller request',
    mode: 'zookeeper',
    isReachedBy: on('ControlRequestRefused', ({ error }) => error === 'STALE_CONTROLLER_EPOCH'),
    favouredBy: { ...REPLICATED, faults: ['controller', 'controller', 'cut', 'operator'], faultCount: 20 },
  },
  {
    name: 'request for an earlier broker epoch',
    mode: 'zookeeper',
    isReachedBy: on('ControlRequestRefused', ({ error }) => error === 'STALE_BROKER_EPOCH'),
    favouredBy: { ...REPLICATED, faults: ['stop', 'kill', 'cut', 'controller'] },
  },
  {
    name: 'ZooKeeper lost its quorum',
    mode: 'zookeeper',
    isReachedBy: on('ZooKeeperQuorumLost'),
    favouredBy: QUORUM_FAULTS,
  },
  {
    name: 'election from the ELR',
    mode: 'kraft',
    isReachedBy: on('LeaderElected', ({ strategy }) => strategy === 'eligible'),
    favouredBy: { ...BROKER_FAULTS, hasElr: true, minIsr: 2, faults: ['pause', 'cut', 'stop', 'power'] },
  },
  {
    name: 'election of the last known leader',
    mode: 'kraft',
    isReachedBy: on('LeaderElected', ({ strategy }) => strategy === 'lastKnownLeader'),
    favouredBy: { ...BROKER_FAULTS, hasElr: true, faults: ['kill', 'power'] },
  },
  {
    name: 'metadata log truncation',
    mode: 'kraft',
    isReachedBy: on('MetadataLogTruncated'),
    favouredBy: QUORUM_FAULTS,
  },
  {
    name: 'metadata snapshot fetched',
    mode: 'kraft',
    isReachedBy: on('MetadataSnapshotFetched'),
    favouredBy: { ...QUORUM_FAULTS, snapshotsOften: true },
  },
  {
    name: 'broker registration rejected',
    mode: 'kraft',
    isReachedBy: on('BrokerRegistrationRefused'),
    favouredBy: { faults: ['kill', 'power', 'controller'] },
  },
];

export function rarePathsOf(mode: ClusterMode | null): readonly RarePath[] {
  return RARE_PATHS.filter((path) => mode === null || (path.mode ?? mode) === mode);
}
