import {
  EMPTY_IMAGE,
  findPartitionState,
  isReassigning,
  registrationOf,
  type MetadataImage,
  type PartitionRegistration,
} from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { readRecords, type BatchRecord, baseOffset } from '../../engine/protocol/record-batch.ts';
import { readFile, listPaths } from '../../engine/kernel/files.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { ChangeMatcher, type Change, canonicalJson } from './changes.ts';
import type { QuorumWatcher } from './quorum-watcher.ts';
import { OtherWinner, type Replay } from './replay.ts';
import { type TimelineLine, numberField, targetsBroker, isRecord, dataOf, stringField } from './timeline.ts';
import { batchesOf } from './compare-files.ts';
import { EMPTY_BYTES } from '../../engine/kernel/bytes.ts';
import { decodeMetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import { replayRecord } from '../../engine/control-plane/kraft/image/replay.ts';
import { metadataRecordJson, controlRecordJson } from '../../engine/protocol/metadata-json.ts';
import { required } from '../../engine/kernel/assert.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { firstDifference } from '../checker.ts';
import { compareStrings } from '../../engine/kernel/order.ts';
import { isCoordinatorTopic } from '../../engine/broker/metadata/internal-topics.ts';

/** A committed record in the form of a `record` line. */
interface LoggedRecord {
  readonly offset: number;
  readonly type: string;
  readonly version: number;
  readonly data: Readonly<Record<string, unknown>>;
  readonly topic?: unknown;
  readonly after?: unknown;
}

const TOPIC_RESOURCE = 2;

/** Reads our metadata log as it is committed, and compares it with the `record` lines. */
export class MetadataLogWatcher {
  private readonly replay: Replay;
  private readonly quorum: QuorumWatcher;
  private readonly matcher: ChangeMatcher<Change & LoggedRecord>;
  private image: MetadataImage = EMPTY_IMAGE;
  private endOffset = 0;
  private hasBegun = false;
  private readonly producerIdBlocks: unknown[] = [];

  constructor(replay: Replay, quorum: QuorumWatcher) {
    this.replay = replay;
    this.quorum = quorum;
    this.matcher = new ChangeMatcher(replay);
    replay.cluster.addObserver({
      trace: ({ event, host }) => {
        if (event.type === 'MetadataReplayed' && event.endOffset > this.endOffset) this.read(host, event.endOffset);
      },
    });
  }

  /** Marks the start of the recording. Earlier records are not compared. */
  begin(): void {
    this.hasBegun = true;
  }

  brokerEpochOf(brokerId: number): number | undefined {
    return registrationOf(this.image, brokerId)?.brokerEpoch;
  }

  private read(host: string, endOffset: number): void {
    const disk = this.replay.cluster.diskOf(host);
    const logs = listPaths(disk, '__cluster_metadata-0/').filter((path) => path.endsWith('.log'));
    for (const batch of logs.flatMap((path) => batchesOf(readFile(disk, path) ?? EMPTY_BYTES))) {
      if (baseOffset(batch) < this.endOffset || baseOffset(batch) >= endOffset) continue;
      const read = readRecords(batch, codecs);
      if (!read.ok) throw new Error(`the metadata log of ${host} cannot be read: ${read.detail}`);
      for (const record of read.records) this.apply(record);
    }
    this.endOffset = endOffset;
  }

  private apply(record: BatchRecord): void {
    const before = this.image;
    const decoded = decodeMetadataRecord(record);
    this.image = replayRecord(before, decoded);
    if (!this.hasBegun || decoded.type === 'NoOpRecord') return;
    if (decoded.type === 'ProducerIdsRecord') return void this.producerIdBlocks.push(decoded.data.nextProducerId);
    const value = record.value ?? EMPTY_BYTES;
    const json =
      record.key === null
        ? metadataRecordJson(value)
        : required(controlRecordJson(record.key, value), 'a Raft control record');
    const topicId = 'topicId' in decoded.data && decoded.type !== 'TopicRecord' ? decoded.data.topicId : '';
    const topic = mapGet(this.image.topics, topicId) ?? mapGet(before.topics, topicId);
    const state =
      'partitionId' in decoded.data ? findPartitionState(topic, decoded.data.partitionId)?.state : undefined;
    const ours: LoggedRecord = {
      offset: record.offset,
      type: json.type,
      version: json.version,
      data: JSON.parse(json.data) as LoggedRecord['data'],
      topic: topic?.name,
      after: state === undefined ? undefined : afterOf(state),
    };
    this.matcher.add({ ...ours, ms: this.replay.cluster.nowMs, ...comparable(ours, (id) => id) });
  }

  expect(line: TimelineLine): void {
    const { replay } = this;
    const recorded = recordOf(line);
    if (recorded.type === 'PRODUCER_IDS_RECORD') return;
    if (recorded.type === 'LEADER_CHANGE')
      this.quorum.expectLeader(line, Number(recorded.data['leaderId']), numberField(line, 'leaderEpoch'));
    const ms = 'committedMs' in line.fields ? numberField(line, 'committedMs') : line.ms;
    const change = { line, ms, ...comparable(recorded, (id) => replay.controllerFor(id)) };
    this.checkRegistrationRace(change, recorded);
    this.matcher.expect(change);
  }

  /** Gives up the seed if a restarted broker registers before its old registration is fenced on only one side. */
  private checkRegistrationRace(
    { line, ms, key }: Change & { readonly line: TimelineLine },
    recorded: LoggedRecord,
  ): void {
    const isFence = ({ data }: LoggedRecord): boolean => data['fenced'] === 1;
    const isRegistration = ({ type }: LoggedRecord): boolean => type === 'REGISTER_BROKER_RECORD';
    const action = this.replay.points.findLast(
      (point) => point.kind === 'action' && targetsBroker(point.line, Number(recorded.data['brokerId'])),
    );
    if (action?.line.event !== 'start' || !(isFence(recorded) || isRegistration(recorded))) return;
    const ours = this.matcher.peek(key, ms);
    if (ours !== undefined && ours.ms > action.playedMs && (isFence(recorded) ? isRegistration(ours) : isFence(ours)))
      throw new OtherWinner(`line ${line.line}: the registration and the fencing of ${key} came in the other order`);
  }

  finish(): void {
    const { replay } = this;
    this.matcher.checkUnrecorded(() => false);
    const matches = [...this.matcher.matches];
    for (const [line, ours] of matches) {
      const earlier = matches.find(
        ([other, change]) => other.line < line.line && change.offset > ours.offset && isOneOperation(other, line),
      );
      if (earlier !== undefined) replay.check(line, `was written before the record of line ${earlier[0].line}`);
    }
    // Which brokers fetch a block of producer ids, and so how many do, is chance.
    for (const [i, line] of replay.timeline.filter((one) => isRecord(one, 'PRODUCER_IDS_RECORD')).entries()) {
      if (i > 0 && i >= this.producerIdBlocks.length)
        replay.skip(line, 'how many brokers fetch a block of producer ids is chance');
      else
        replay.check(
          line,
          firstDifference([['nextProducerId', dataOf(line)['nextProducerId'], this.producerIdBlocks[i]]]),
        );
    }
  }
}

function recordOf(line: TimelineLine): LoggedRecord {
  const { topic, after } = line.fields;
  return {
    offset: numberField(line, 'offset'),
    type: stringField(line, 'type'),
    version: numberField(line, 'version'),
    data: dataOf(line),
    topic,
    after,
  };
}

function afterOf(state: PartitionRegistration): object {
  const { directories: _, addingReplicas, removingReplicas, ...rest } = state;
  return isReassigning(state) ? { ...rest, adding: addingReplicas, removing: removingReplicas } : rest;
}

/** Returns the topic that a record is about, if any. */
function topicOf({ type, topic, data }: LoggedRecord): unknown {
  if (type === 'TOPIC_RECORD') return data['name'];
  return data['resourceType'] === TOPIC_RESOURCE ? data['resourceName'] : (topic ?? data['topicName']);
}

/** Returns the sequence in which a record has a fixed place. */
function keyOf(record: LoggedRecord, controllerFor: (id: number) => number): string {
  const { partitionId, brokerId, controllerId, resourceType, resourceName, name } = record.data;
  if (typeof partitionId === 'number') return `partition ${String(record.topic)}-${partitionId}`;
  if (typeof brokerId === 'number')
    return isCordoning(record) ? `the cordoned directories of broker ${brokerId}` : `broker ${brokerId}`;
  if (typeof controllerId === 'number') return `the registration of controller ${controllerFor(controllerId)}`;
  if (typeof resourceType === 'number')
    return `config ${String(name)} of resource ${resourceType}:${String(resourceName)}`;
  const topic = topicOf(record);
  return typeof topic === 'string' && topic !== '' ? `topic ${topic}` : 'the cluster';
}

function isCordoning({ type, data }: LoggedRecord): boolean {
  return type === 'BROKER_REGISTRATION_CHANGE_RECORD' && 'cordonedLogDirs' in data;
}

/** Reduces a record to what does not depend on chance or on the addresses of the recorded machines. */
function comparable(record: LoggedRecord, controllerFor: (id: number) => number): Pick<Change, 'key' | 'value'> {
  const { type, version, offset } = record;
  // A broker creates an internal topic by itself, so its random placement cannot be requested.
  const isPlacedByChance = type === 'PARTITION_RECORD' && isCoordinatorTopic(String(record.topic));
  const after = isPlacedByChance ? undefined : record.after;
  const data: unknown = JSON.parse(JSON.stringify(record.data), (name, value: unknown) => {
    if (['topicId', 'incarnationId', 'voterDirectoryId', 'host', 'port'].includes(name)) return undefined;
    if (isPlacedByChance && ['leader', 'replicas', 'isr'].includes(name)) return [value].flat().length;
    if (name === 'brokerEpoch')
      return type === 'REGISTER_BROKER_RECORD' ? `offset - ${offset - Number(value)}` : undefined;
    if (name === 'controllerId' || name === 'leaderId' || name === 'voterId') return controllerFor(Number(value));
    if (!Array.isArray(value)) return value;
    if (name === 'directories' || name === 'logDirs' || name === 'grantingVoters') return value.length;
    const items: readonly unknown[] = value;
    return name === 'features' || name === 'voters'
      ? items.toSorted((a, b) => compareStrings(canonicalJson(a), canonicalJson(b)))
      : items;
  });
  return { key: keyOf(record, controllerFor), value: { type, version, data, after } };
}

/** Returns whether two lines are records of different types that one operation wrote. Operations can share a batch. */
function isOneOperation(first: TimelineLine, second: TimelineLine): boolean {
  const [a, b] = [recordOf(first), recordOf(second)];
  if (first.fields['batch'] !== second.fields['batch'] || a.type === b.type || isCordoning(a) || isCordoning(b))
    return false;
  const isReplica = (broker: LoggedRecord, partition: LoggedRecord): boolean =>
    (partition.after as { replicas?: unknown[] } | undefined)?.replicas?.includes(broker.data['brokerId']) === true;
  const subjectOf = ({ data, ...rest }: LoggedRecord): unknown =>
    data['brokerId'] ?? data['controllerId'] ?? topicOf({ data, ...rest }) ?? '';
  return isReplica(a, b) || isReplica(b, a) || subjectOf(a) === subjectOf(b);
}
