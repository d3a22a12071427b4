import type { ClusterSpec } from '../../engine/world/scenario.ts';
import type { ControlPlaneWatcher, Layout, PartitionState, Timer } from './control-plane.ts';
import type { Point, Replay } from './replay.ts';
import {
  type Timeline,
  type TimelineLine,
  isRecord,
  dataOf,
  targetId,
  stringField,
  objectField,
  listField,
  numberField,
} from './timeline.ts';
import { recordedBrokers } from './recorded-cluster.ts';
import { QuorumWatcher, nodeHost } from './quorum-watcher.ts';
import { MetadataLogWatcher } from './metadata-log-watcher.ts';
import { ChangeMatcher } from './changes.ts';
import {
  compareBrokers,
  compareTopicPartitions,
  compareQuorumDescription,
  compareListing,
  compareServerFile,
  compareFormat,
} from './kraft-queries.ts';
import { compareToolLine } from './tool-output.ts';
import { recordTimer } from './record-timers.ts';
import { firstDifference } from '../checker.ts';
import { isProduce } from './producers.ts';
import { TOLERANCE_MS } from './timing.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import { shareEvents } from './share-events.ts';

const KRAFT_EVENTS = ['record', 'quorum', 'brokers', 'raft', 'format', 'describeQuorum'];

/** Returns whether a timeline was recorded in KRaft mode. */
export function isKRaftTimeline(timeline: Timeline): boolean {
  return timeline.some(({ event, fields }) => KRAFT_EVENTS.includes(event) || 'sentMs' in fields);
}

/** The recordings of Kafka 4.4 in KRaft mode. */
export const KRAFT_LAYOUT: Layout = {
  cluster: clusterOf,
  isChange: ({ event }) => ['record', 'quorum', 'raft', 'exited', 'registration-refused'].includes(event),
  isSignOfLife(line, start) {
    if (line.event === 'raft' || line.event === 'registration-refused')
      return line.fields['target'] === start.fields['target'];
    if (isRecord(line, 'REGISTER_BROKER_RECORD')) return dataOf(line)['brokerId'] === targetId(start);
    return isRecord(line, 'REGISTER_CONTROLLER_RECORD') && dataOf(line)['controllerId'] === targetId(start);
  },
  partitionState,
  placement(line, topic) {
    if (!isRecord(line, 'PARTITION_RECORD') || line.fields['topic'] !== topic) return {};
    const { partitionId, replicas } = dataOf(line);
    return { [String(partitionId)]: replicas as number[] };
  },
  watch: (replay) => new KRaftWatcher(replay),
};

/** Infers the nodes from the folders that were formatted or, for a running cluster, from the ids that lines mention. */
function clusterOf(timeline: Timeline): Partial<ClusterSpec> {
  const formats = timeline.filter(({ event }) => event === 'format');
  const named = formats.length > 0 ? formats : timeline.filter(({ fields }) => 'target' in fields);
  const idsOf = (prefixes: RegExp): number[] =>
    named.filter((line) => prefixes.test(stringField(line, 'target'))).map(targetId);
  const brokersLine = timeline.find(({ event }) => event === 'brokers');
  const running = brokersLine === undefined ? [1, 2, 3] : Object.keys(objectField(brokersLine, 'epochs')).map(Number);
  const brokerIds = sortedIds([...idsOf(/^[bn]/), ...(formats.length > 0 ? [] : running)]);
  const controllerIds = sortedIds([...idsOf(/^[cn]/), ...(formats.length > 0 ? [] : votersOf(timeline, brokerIds))]);
  const observers = formats
    .filter((line) => listField(line, 'args').includes('--no-initial-controllers'))
    .map(targetId);
  const isDynamic = observers.length > 0 || timeline.some((line) => isRecord(line, 'KRAFT_VOTERS'));
  return {
    mode: 'kraft',
    controllers: controllerIds.map((nodeId) => ({ nodeId, ...(observers.includes(nodeId) ? { observer: true } : {}) })),
    ...(isDynamic ? { dynamicQuorum: true } : {}),
    brokers: recordedBrokers(brokerIds),
  };
}

/** Returns the voters that a timeline lists. If it lists none, they are the usual three, or the brokers themselves. */
function votersOf(timeline: Timeline, brokerIds: readonly number[]): readonly number[] {
  for (const line of timeline) {
    if (isRecord(line, 'LEADER_CHANGE'))
      return (dataOf(line)['voters'] as { voterId: number }[]).map(({ voterId }) => voterId);
    if (line.event === 'describeQuorum' && 'voters' in line.fields)
      return Object.keys(objectField(line, 'voters')).map(Number);
  }
  const leader = timeline.find(({ event }) => event === 'quorum')?.fields['leader'];
  if (brokerIds.includes(Number(leader))) return brokerIds;
  return Number(leader) > 103 ? [101, 102, 103, 104, 105] : [101, 102, 103];
}

function sortedIds(ids: readonly number[]): readonly number[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}

function partitionState(line: TimelineLine): PartitionState | null {
  if (line.event !== 'record' || !('after' in line.fields)) return null;
  const { leader, isr } = objectField(line, 'after') as { leader: number; isr: number[] };
  return { topic: stringField(line, 'topic'), partition: Number(dataOf(line)['partitionId']), leader, isr };
}

/** Compares the metadata log, the quorum and the servers' responses and files. */
class KRaftWatcher implements ControlPlaneWatcher {
  readonly events: ControlPlaneWatcher['events'];
  private readonly replay: Replay;
  private readonly quorum: QuorumWatcher;
  private readonly log: MetadataLogWatcher;
  private readonly exits: ChangeMatcher;
  private readonly refusals: { readonly ms: number; readonly brokerId: number; readonly error: string }[] = [];

  constructor(replay: Replay) {
    const { cluster, timeline } = replay;
    this.replay = replay;
    this.quorum = new QuorumWatcher(replay);
    this.log = new MetadataLogWatcher(replay, this.quorum);
    this.exits = new ChangeMatcher(replay);
    cluster.addObserver({
      trace: ({ event, host }) => {
        const ms = cluster.nowMs;
        if (event.type === 'ProcessExited') this.exits.add({ ms, key: `the process of ${host}`, value: 'exited' });
        if (event.type === 'BrokerRegistrationRefused') this.refusals.push({ ms, ...event });
      },
    });
    const formats = timeline.filter(({ event }) => event === 'format');
    for (const line of formats) cluster.command({ type: 'killProcess', machine: this.hostOf(line) });
    if (formats.length === 0) cluster.settle();
    this.quorum.begin();
    this.log.begin();
    delayStaleLeaders(replay);
    const atItsTime = (compare: (line: TimelineLine) => void) => (line: TimelineLine) => {
      replay.waitUntil(line.ms);
      compare(line);
    };
    this.events = {
      ...shareEvents(replay),
      record: (line) => this.log.expect(line),
      quorum: (line) => this.quorum.expectLeader(line, numberField(line, 'leader'), numberField(line, 'epoch')),
      raft: (line) => this.quorum.expectRole(line),
      exited: (line) =>
        void this.exits.expect({ line, ms: line.ms, key: `the process of ${this.hostOf(line)}`, value: 'exited' }),
      // These are compared at the end, when our counterparts have happened.
      format: () => undefined,
      'registration-refused': () => undefined,
      brokers: atItsTime((line) => compareBrokers(replay, line)),
      describe: atItsTime((line) => compareTopicPartitions(replay, line)),
      describeQuorum: atItsTime((line) => compareQuorumDescription(replay, this.quorum, line)),
      ls: atItsTime((line) => compareListing(replay, line)),
      file: atItsTime((line) => compareServerFile({ replay, quorum: this.quorum, log: this.log }, line)),
      cli: (line) => {
        const recordedMs = Number(line.fields['sentMs'] ?? line.ms);
        replay.waitUntil(recordedMs);
        replay.points.push({ line, kind: 'action', recordedMs, playedMs: cluster.nowMs });
        compareToolLine(replay, line);
      },
    };
  }

  hostOf(line: TimelineLine): string {
    return nodeHost(this.replay, stringField(line, 'target'));
  }

  timerOf(point: Point): Timer | null {
    return this.quorum.timerOf(point) ?? recordTimer(this.replay, point);
  }

  finish(): void {
    const { replay } = this;
    this.log.finish();
    this.quorum.finish();
    this.exits.checkUnrecorded(({ key }) =>
      replay.points.some(({ line }) => line.fields['signal'] === 'TERM' && key.endsWith(` ${this.hostOf(line)}`)),
    );
    for (const line of replay.timeline) {
      if (line.event === 'format') compareFormat(replay, line);
      if (line.event === 'registration-refused') this.compareRefusal(line);
    }
  }

  /** Checks that the broker was refused for the same reason after the same start. How often is chance. */
  private compareRefusal(line: TimelineLine): void {
    const { replay } = this;
    const start = replay.points.findLast(
      (one) => one.line.event === 'start' && one.line.line < line.line && targetId(one.line) === targetId(line),
    );
    const refusal = this.refusals.find(
      ({ ms, brokerId }) => brokerId === targetId(line) && ms >= (start?.playedMs ?? 0),
    );
    replay.check(line, firstDifference([['error', stringField(line, 'error'), refusal?.error]]));
  }
}

/**
 * Slows the link to the controllers for a broker that, in the recording, appended a record as the leader just after it
 * had been replaced. Its JVM was slow to apply the change, whereas our brokers all apply it within a millisecond.
 */
function delayStaleLeaders({ timeline, cluster }: Replay): void {
  for (const sent of timeline.filter((line) => isProduce(line) && 'sentMs' in line.fields)) {
    const { topic, partition, value } = sent.fields;
    const sentMs = numberField(sent, 'sentMs');
    const [before, change] = timeline
      .filter(
        (line) =>
          line.ms <= sentMs && partitionState(line)?.topic === topic && partitionState(line)?.partition === partition,
      )
      .slice(-2);
    if (before === undefined || change === undefined || sentMs - change.ms > TOLERANCE_MS) continue;
    const { leader, leaderEpoch } = objectField(before, 'after');
    const stale = `:${String(leaderEpoch)}:${String(value)}"`;
    const wasAppended = timeline.some(
      ({ event, fields }) => event === 'dir' && fields['broker'] === leader && JSON.stringify(fields).includes(stale),
    );
    if (!wasAppended || leader === objectField(change, 'after')['leader']) continue;
    const from = brokerHost(Number(leader));
    for (const { host, quorumId } of serversOf(cluster.world))
      if (quorumId !== null && host !== from)
        cluster.command({ type: 'slowLink', from, to: host, latencyMs: sentMs - change.ms + 10 });
  }
}
