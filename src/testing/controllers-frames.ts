import type { Command } from '../engine/world/command.ts';
import type { ClusterSpec, TimedCommand } from '../engine/world/scenario.ts';
import { defaultCluster } from '../scenario/built-in/default-cluster.ts';
import type { Cue, Cued } from '../scenario/format/cue.ts';
import { decodeLink, encodeLink } from '../scenario/links/link.ts';
import { sceneLink } from './scenes.ts';

interface Frame {
  /** A link, or changes to the default cluster. */
  readonly run: string | Partial<ClusterSpec>;
  readonly at: Cue;
  readonly commands: readonly Cued<TimedCommand>[];
}

function at(seconds: number, command: Command): Cued<TimedCommand> {
  return { atMs: seconds * 1000, command };
}

const KRAFT = 'default-cluster?mode=kraft';
const ZOOKEEPER = 'default-cluster?mode=zookeeper';
const kill = (machine: string, seconds = 34): Cued<TimedCommand> => at(seconds, { type: 'killProcess', machine });
const start = (machine: string, seconds: number): Cued<TimedCommand> => at(seconds, { type: 'start', machine });
const later = (seconds: number): Cue => ({ notBeforeMs: seconds * 1000 });
const brokers = (count: number): ClusterSpec['brokers'] =>
  Array.from({ length: count }, (_, i) => ({ brokerId: i + 1 }));
const change = (seconds: number): Cued<TimedCommand> =>
  at(seconds, { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '2592000000' } });

const STANDBYS = ['c101', 'c103'];
/** Controller 102 is active, and appends a change that reaches no other controller. */
const DEPOSED = [...STANDBYS.map((to) => at(34, { type: 'cutLink', from: 'c102', to })), change(34.1)];
const SNAPSHOTS = {
  mode: 'kraft',
  dynamicQuorum: true,
  brokerConfigs: { ...defaultCluster.cluster.brokerConfigs, 'metadata.log.max.snapshot.interval.ms': '20000' },
} as const;
const NEW_DISK = [at(34, { type: 'replaceDisk', machine: 'c101' }), start('c101', 36)];
const MANY_PARTITIONS = at(34, { type: 'createTopic', topic: 'events', partitionCount: 60, replicationFactor: 2 });

const FRAMES = {
  standbys: { run: KRAFT, at: later(33.2), commands: [] },
  uncommitted: { run: KRAFT, at: later(40.85), commands: [kill('c101'), change(40)] },
  vote: { run: KRAFT, at: { event: 'RaftRoleChanged role=Candidate epoch=2', afterMs: 60 }, commands: [kill('c102')] },
  diverged: { run: KRAFT, at: later(48), commands: DEPOSED },
  truncated: {
    run: KRAFT,
    at: { event: 'MetadataLogTruncated nodeId=102', afterMs: 50 },
    commands: [...DEPOSED, ...STANDBYS.map((to) => at(48, { type: 'healLink', from: 'c102', to }))],
  },
  noQuorum: { run: KRAFT, at: later(50), commands: [kill('c101'), kill('c103'), change(35)] },
  snapshot: { run: SNAPSHOTS, at: { event: 'MetadataSnapshotFetched', afterMs: 600 }, commands: NEW_DISK },
  oneVoter: { run: { mode: 'kraft', zookeeperServers: 1 }, at: later(35), commands: [change(34)] },
  fiveVoters: {
    run: { mode: 'kraft', zookeeperServers: 5, brokers: brokers(7) },
    at: later(41),
    commands: [kill('c101'), kill('b6'), change(40)],
  },
  combined: {
    run: { mode: 'kraft', controllers: [{ nodeId: 1 }, { nodeId: 2 }, { nodeId: 3 }] },
    at: later(34.7),
    commands: [change(34)],
  },
  sessions: { run: ZOOKEEPER, at: later(36), commands: [kill('b1')] },
  watch: { run: ZOOKEEPER, at: { event: 'ZooKeeperSessionClosed', afterMs: 200 }, commands: [kill('b1')] },
  race: { run: ZOOKEEPER, at: { event: 'ZooKeeperSessionClosed', afterMs: 1050 }, commands: [kill('b3')] },
  loading: {
    run: ZOOKEEPER,
    at: { event: 'ControllerElected controllerEpoch=2', afterMs: 2400 },
    commands: [MANY_PARTITIONS, kill('b3', 60)],
  },
  oldEpoch: {
    run: 'zombie-controller?mode=zookeeper',
    at: { event: 'ControlRequestRefused', afterMs: 60 },
    commands: [],
  },
  noEnsemble: { run: ZOOKEEPER, at: later(50), commands: [kill('zk1'), kill('zk2')] },
  fiveServers: {
    run: { mode: 'zookeeper', zookeeperServers: 5, brokers: brokers(7) },
    at: later(37),
    commands: [kill('zk1'), kill('b6')],
  },
  failovers: {
    run: `${ZOOKEEPER}&failovers=true`,
    at: later(130),
    commands: [kill('b3'), start('b3', 50), { ...MANY_PARTITIONS, atMs: 60_000 }, kill('b2', 90)],
  },
} satisfies Record<string, Frame>;

export type ControllersFrameName = keyof typeof FRAMES;

export const CONTROLLERS_FRAMES = Object.keys(FRAMES) as readonly ControllersFrameName[];

/** Returns a link, without the leading `#/1/`, to the inside of the control plane at a telling moment. */
export function controllersFrameLink(name: ControllersFrameName, stage = 'controllers'): string {
  const { run, at: cue, commands }: Frame = FRAMES[name];
  const decoded = decodeLink(`#/1/${typeof run === 'string' ? run : KRAFT}&stage=${stage}`);
  if (!decoded.ok) throw new Error(`${name}: ${decoded.reason}`);
  const scenario =
    typeof run === 'string'
      ? decoded.run.scenario
      : { ...defaultCluster, cluster: { ...defaultCluster.cluster, ...run } };
  const encoded = encodeLink({ ...decoded.run, scenario });
  if (!encoded.ok) throw new Error(`${name}: ${encoded.reason}`);
  return sceneLink(encoded.link.replace('#/1/', ''), cue, commands);
}
