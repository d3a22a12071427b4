import { mapGet, mapKeys } from '../../engine/kernel/persistent-map.ts';
import { committedTree, clusterImage } from '../../engine/world/cluster-image.ts';
import { ChangeMatcher, canonicalJson, type Change } from './changes.ts';
import type { ControlPlaneWatcher, Layout, PartitionState, Timer } from './control-plane.ts';
import { recordedBrokers } from './recorded-cluster.ts';
import type { Point, Replay } from './replay.ts';
import { ISR_SHRINK_TOLERANCE_MS, SIMULTANEOUS_MS, latestBefore, withinTolerance } from './timing.ts';
import {
  stringField,
  targetId,
  listField,
  targetsBroker,
  objectField,
  type TimelineLine,
  type Timeline,
  numberField,
  isCrash,
} from './timeline.ts';
import { zooKeeperHost, brokerHost } from '../../engine/metadata/hosts.ts';

const BROKER_IDS = '/brokers/ids';
const CONTROLLER = '/controller';
const CONTROLLER_EPOCH = '/controller_epoch';
/** The key under which the ensemble's availability is matched like a znode. */
const SERVING = 'ZooKeeper serves clients';
/** The recorder read the znodes at this interval, so it can have missed a value that lasted less. */
const POLL_MS = 25;
const SESSION_TOLERANCE_MS = 3000;
/** A JVM that has just started is slow, so changes this close together can have another order after a start. */
const AFTER_START_MS = 2000;

/** The recordings of Kafka 3.9 with ZooKeeper. */
export const ZOOKEEPER_LAYOUT: Layout = {
  cluster(timeline) {
    const targets = timeline.filter(({ fields }) => 'target' in fields);
    const idsOf = (prefix: string): number[] =>
      targets.filter((line) => stringField(line, 'target').startsWith(prefix)).map(targetId);
    const registered = timeline.flatMap((line) =>
      isZnode(line, BROKER_IDS) ? (listField(line, 'data') as number[]) : [],
    );
    const brokerIds = [...new Set([...(registered.length > 0 ? registered : [1, 2, 3]), ...idsOf('b')])];
    const controller = brokerIdIn(firstData(timeline, CONTROLLER));
    return {
      zookeeperServers: idsOf('zk').some((id) => id > 3) ? 5 : 3,
      // The first broker to start becomes the controller.
      brokers: recordedBrokers(brokerIds.sort((a, b) => a - b)).map((broker) => ({
        ...broker,
        startMs: broker.brokerId === controller ? 0 : 3000,
      })),
    };
  },
  isChange: ({ event }) => event === 'znode' || event === 'znode-gone' || event === 'zookeeper-unreachable',
  isSignOfLife: (line, start) =>
    isZnode(line, BROKER_IDS) && listField(line, 'data').some((id) => targetsBroker(start, Number(id))),
  partitionState,
  placement: (line, topic) =>
    isZnode(line, `/brokers/topics/${topic}`)
      ? (objectField(line, 'data')['partitions'] as Record<string, number[]>)
      : {},
  watch: (replay) => new ZnodeWatcher(replay),
};

function isZnode(line: TimelineLine, path: string): boolean {
  return line.event === 'znode' && line.fields['path'] === path;
}

function firstData(timeline: Timeline, path: string): unknown {
  return timeline.find((line) => isZnode(line, path))?.fields['data'];
}

function brokerIdIn(controller: unknown): number | undefined {
  return (controller as { readonly brokerid?: number } | null | undefined)?.brokerid;
}

function partitionState(line: TimelineLine): PartitionState | null {
  if (line.event !== 'znode') return null;
  const [, topic, partition] =
    /^\/brokers\/topics\/([^/]+)\/partitions\/(\d+)\/state$/.exec(stringField(line, 'path')) ?? [];
  if (topic === undefined) return null;
  const { leader, isr } = objectField(line, 'data') as { leader: number; isr: number[] };
  return { topic, partition: Number(partition), leader, isr };
}

/** Follows the znodes that the recorder watched, and compares their changes. */
class ZnodeWatcher implements ControlPlaneWatcher {
  readonly events = {
    znode: (line: TimelineLine) => this.expectZnode(line, line.fields['data']),
    'znode-gone': (line: TimelineLine) => this.expectZnode(line, null),
    'zookeeper-unreachable': (line: TimelineLine) => this.expectOutage(line),
  };
  private readonly replay: Replay;
  private readonly matcher: ChangeMatcher;
  /** The recorded paths, and those of the topics whose partitions are watched as well. */
  private readonly paths: ReadonlySet<string>;
  /** The recorded cluster had had other controllers before, so its epochs are higher by this much. */
  private readonly epochShift: number;

  constructor(replay: Replay) {
    this.replay = replay;
    this.matcher = new ChangeMatcher(replay);
    const { timeline, cluster } = replay;
    cluster.settle();
    this.paths = new Set(
      timeline.filter(({ event }) => event.startsWith('znode')).map((line) => stringField(line, 'path')),
    );
    const { controllerEpoch } = clusterImage(cluster.world);
    this.epochShift = Number(firstData(timeline, CONTROLLER_EPOCH) ?? controllerEpoch) - controllerEpoch;
    this.poll();
    cluster.addObserver({
      trace: ({ event }) => {
        if (event.type.startsWith('ZooKeeper') || event.type.startsWith('Process')) this.poll();
      },
    });
  }

  hostOf(line: TimelineLine): string {
    return stringField(line, 'target').startsWith('zk') ? zooKeeperHost(targetId(line)) : brokerHost(targetId(line));
  }

  private poll(): void {
    const { world } = this.replay.cluster;
    const isServing = world.runners.some(
      ({ state: { process } }) =>
        process.status === 'running' &&
        process.state?.kind === 'zooKeeper' &&
        process.state.state.leading?.stage === 'broadcast',
    );
    this.note(SERVING, isServing);
    const tree = committedTree(world);
    if (!isServing || tree === null) return;
    const paths = new Set(this.paths);
    for (const path of this.paths) {
      const partitions = mapGet(tree.nodes, `${path}/partitions`);
      if (partitions !== undefined)
        for (const id of mapKeys(partitions.children)) paths.add(`${path}/partitions/${id}/state`);
    }
    for (const path of paths) {
      const node = mapGet(tree.nodes, path);
      if (node === undefined) this.note(path, null);
      else if (path === BROKER_IDS)
        this.note(
          path,
          mapKeys(node.children)
            .map(Number)
            .sort((a, b) => a - b),
        );
      else this.note(path, this.asRecorded(path, node.data));
    }
  }

  /** Parses a znode's data, drops what the recorder dropped, and shifts controller epochs. */
  private asRecorded(path: string, data: string): unknown {
    if (path === CONTROLLER_EPOCH) return Number(data) + this.epochShift;
    return JSON.parse(data === '' ? '{}' : data, (name, value: unknown) => {
      if (name === 'timestamp' || name === 'topic_id') return undefined;
      return name === 'controller_epoch' ? Number(value) + this.epochShift : value;
    });
  }

  private note(key: string, value: unknown): void {
    if (canonicalJson(this.matcher.changesOf(key).at(-1)?.value ?? null) !== canonicalJson(value))
      this.matcher.add({ ms: this.replay.cluster.nowMs, key, value });
  }

  private expectZnode(line: TimelineLine, value: unknown): void {
    const recorded = { line, ms: line.ms, key: stringField(line, 'path'), value };
    const winner = recorded.key === CONTROLLER ? brokerIdIn(value) : undefined;
    if (winner === undefined) return void this.matcher.expect(recorded);
    const agrees = (ours: Change): boolean =>
      ours.value !== null && canonicalJson({ ...(ours.value as object), brokerid: winner }) === canonicalJson(value);
    const ours = brokerIdIn(this.matcher.expect(recorded, agrees)?.value);
    if (ours !== undefined) this.replay.adoptWinner(line, { recorded: winner, ours });
  }

  private expectOutage(line: TimelineLine): void {
    if (numberField(line, 'untilMs') - line.ms <= SESSION_TOLERANCE_MS)
      return this.replay.skip(line, 'a short outage depends on which ZooKeeper server leads, which is chance');
    this.matcher.expect({ line, ms: line.ms, key: SERVING, value: false });
  }

  timerOf(point: Point): Timer | null {
    const { line } = point;
    const before = latestBefore(this.replay, point, (other) => isZnode(other, String(line.fields['path'])))?.line;
    if (line.event !== 'znode' || before === undefined) return null;
    const isSession = isZnode(line, BROKER_IDS);
    const members = (one: TimelineLine): readonly unknown[] =>
      isSession ? listField(one, 'data') : (partitionState(one)?.isr ?? []);
    const gone = members(before).filter((id) => !members(line).includes(id));
    if (gone.length === 0) return null;
    // An ensemble that regains its quorum gives every session its full timeout again.
    const isOutage = latestBefore(this.replay, point, ({ event }) => event === 'zookeeper-unreachable') !== undefined;
    const cause = latestBefore(
      this.replay,
      point,
      (other) =>
        (isCrash(other) && gone.some((id) => targetsBroker(other, Number(id)))) ||
        (isOutage && String(other.fields['target']).startsWith('zk')),
    );
    if (isSession) return withinTolerance(cause, SESSION_TOLERANCE_MS);
    const isByLeader = objectField(before, 'data')['leader_epoch'] === objectField(line, 'data')['leader_epoch'];
    return isByLeader ? withinTolerance(cause, ISR_SHRINK_TOLERANCE_MS) : null;
  }

  finish(): void {
    this.matcher.checkUnrecorded(
      (change, next) => change.key === SERVING || (next !== undefined && next.ms - change.ms <= POLL_MS),
    );
    this.checkOrder();
    for (const [line, outage] of this.matcher.matches) if (outage.key === SERVING) this.checkRecovery(line, outage);
  }

  /** Checks that ZooKeeper served again when the recorder could reach it again, and not before. */
  private checkRecovery(line: TimelineLine, outage: Change): void {
    const untilMs = numberField(line, 'untilMs');
    const cause = this.replay.points.findLast((point) => point.kind === 'action' && point.recordedMs <= untilMs);
    const back = this.matcher.changesOf(SERVING).find(({ ms }) => ms > outage.ms);
    if (cause === undefined || untilMs >= (this.replay.timeline.at(-1)?.ms ?? 0)) return;
    const lateMs = (back?.ms ?? Infinity) - cause.playedMs - (untilMs - cause.recordedMs);
    if (Math.abs(lateMs) > SESSION_TOLERANCE_MS)
      this.replay.check(
        line,
        `ZooKeeper ${back === undefined ? 'never served again' : `served again ${Math.round(lateMs)} ms later than recorded`}`,
      );
  }

  /** Checks the order of changes to different znodes where the recording is precise enough. */
  private checkOrder(): void {
    const matches = [...this.matcher.matches].filter(([, ours]) => ours.key !== SERVING);
    for (const [line, ours] of matches) {
      const action = this.replay.points.findLast((point) => point.kind === 'action' && point.recordedMs <= line.ms);
      const apartMs = action?.line.event === 'start' ? AFTER_START_MS : SIMULTANEOUS_MS;
      const earlier = matches.find(([other, change]) => line.ms - other.ms >= apartMs && change.ms > ours.ms);
      if (earlier !== undefined)
        this.replay.check(line, `came before line ${earlier[0].line}, which was recorded first`);
    }
  }
}
