import type { Layout } from './control-plane.ts';
import { isProduce, sendRecord } from './producers.ts';
import { type PendingCall, type Outcome, brokerServer, type RecordedCluster } from './recorded-cluster.ts';
import type { Replay } from './replay.ts';
import { type TimelineLine, numberField, listField, stringField, objectField, configsField } from './timeline.ts';
import { BadInput, firstDifference } from '../checker.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { createPartitionsRequest } from '../../engine/protocol/generated/create-partitions-request.ts';
import { responseError } from '../../engine/client/admin/admin-calls.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import { errorMessage } from '../../engine/client/shared/error-messages.ts';
import { reportOutput } from '../../engine/client/command-result.ts';

interface AdminCall {
  readonly replay: Replay;
  readonly layout: Layout;
  readonly line: TimelineLine;
  /** The name of the topic, which a `refused` line has under the name of the call. */
  readonly topic: () => string;
}

const ADMIN_CALLS: Readonly<Record<string, (call: AdminCall) => PendingCall>> = {
  createTopic,
  created: createTopic,
  createPartitions,
  deleteTopic: ({ replay, topic }) => replay.cluster.call({ type: 'deleteTopic', topic: topic() }),
  alterPartitionReassignments: ({ replay, line, topic }) =>
    replay.cluster.call({
      type: 'alterPartitionReassignments',
      topic: topic(),
      partition: numberField(line, 'partition'),
      replicas: line.fields['replicas'] === null ? null : (listField(line, 'replicas') as number[]),
    }),
  electLeaders,
  alterConfigs,
};

/** Returns whether the line is the result of a producer's or the admin client's call. */
export function isCall(line: TimelineLine): boolean {
  return line.event === 'acked' || line.event === 'refused' || Object.hasOwn(ADMIN_CALLS, line.event);
}

/** Makes the call whose result the line records. */
export function sendCall(replay: Replay, layout: Layout, line: TimelineLine): PendingCall {
  if (isProduce(line)) return sendRecord(replay, line);
  const name = line.event === 'refused' ? Object.keys(ADMIN_CALLS).find((one) => one in line.fields) : line.event;
  const send = name === undefined ? undefined : ADMIN_CALLS[name];
  if (name === undefined || send === undefined) throw new BadInput('cannot be compared: it names no known call');
  const topic = (): string => {
    if (typeof line.fields[name] === 'string') return stringField(line, name);
    // A line that names no topic continues with the topic of the call before it.
    const named = replay.timeline.findLast((one) => one.line <= line.line && isCall(one) && 'topic' in one.fields);
    return stringField(named ?? line, 'topic');
  };
  return send({ replay, layout, line, topic });
}

/** Returns the replicas that Kafka chose for the partitions that a successful call created. */
function recordedPlacement({
  replay: { timeline },
  layout,
  line,
  topic,
}: AdminCall): Record<string, readonly number[]> {
  if (line.event === 'refused') return {};
  const previous = timeline.findLast((one) => one.line < line.line && isCall(one));
  const placed = timeline
    .filter((one) => one.line > (previous?.line ?? 0))
    .map((one) => ({ ms: one.ms, placement: layout.placement(one, topic()) }))
    .filter(({ placement }) => Object.keys(placement).length > 0);
  const together = placed.filter(({ ms }) => ms === placed[0]?.ms);
  return Object.fromEntries(together.flatMap(({ placement }) => Object.entries(placement)));
}

/** Creates a topic. Kafka's placement is random, so the recorded one is requested. */
function createTopic(call: AdminCall): PendingCall {
  const { replay, line } = call;
  const assignment =
    line.fields['assignment'] === undefined
      ? recordedPlacement(call)
      : (objectField(line, 'assignment') as Record<string, number[]>);
  // A line without `config` shows a rejected config only in its message.
  const [, value = '', name] =
    /^Invalid value (.*) for configuration ([^:]+):/.exec(String(line.fields['message'])) ?? [];
  const configs =
    line.fields['config'] === undefined && name !== undefined ? { [name]: value } : configsField(line, 'config');
  const size =
    Object.keys(assignment).length > 0
      ? { assignment }
      : { partitionCount: Number(line.fields['partitions'] ?? 1), replicationFactor: Number(line.fields['rf'] ?? 1) };
  return replay.cluster.call({ type: 'createTopic', topic: call.topic(), configs, ...size });
}

/** Adds partitions. Our admin client cannot place them, so a call with an assignment is sent as a plain request. */
function createPartitions(call: AdminCall): PendingCall {
  const { replay, line } = call;
  const { cluster } = replay;
  const count = numberField(line, 'to' in line.fields ? 'to' : 'createPartitions');
  const placed = Object.values(recordedPlacement(call));
  // With ZooKeeper, the placement follows from that of the first partition. Its znode then lists all partitions.
  const chosen = placed.length < count ? placed : [];
  const replicas = line.fields['assignment'] === undefined ? chosen : (listField(line, 'assignment') as number[][]);
  if (replicas.length === 0) return cluster.call({ type: 'createPartitions', topic: call.topic(), totalCount: count });
  return createPlacedPartitions(cluster, { topic: call.topic(), count, replicas });
}

/** Raises a topic's partition count to `count`, with these replicas for the new partitions. */
export function createPlacedPartitions(
  cluster: RecordedCluster,
  {
    topic,
    count,
    replicas,
  }: { readonly topic: string; readonly count: number; readonly replicas: readonly (readonly number[])[] },
): PendingCall {
  const { controller, liveBrokers } = clusterImage(cluster.world);
  const broker =
    liveBrokers.find((id) => id === controller) ?? liveBrokers.find((id) => cluster.isRunning(brokerHost(id)));
  const topics = [{ name: topic, count, assignments: replicas.map((brokerIds) => ({ brokerIds })) }];
  const exchange = cluster.send(
    brokerServer(broker ?? -1),
    'CreatePartitions',
    3,
    createPartitionsRequest({ topics, timeoutMs: 30_000 }),
  );
  return () => {
    const { result } = exchange;
    const ms = cluster.nowMs;
    if (result === undefined) return undefined;
    if (result === 'disconnected') return { ms, ok: false, error: 'DisconnectException', message: '' };
    const { error, message } = responseError(result);
    return error === 'NONE'
      ? { ms, ok: true, ...reportOutput('') }
      : { ms, ok: false, error: exceptionName(error), message: message ?? errorMessage(error) };
  };
}

function electLeaders({ replay, line, topic }: AdminCall): PendingCall {
  const electionType = stringField(line, 'type');
  if (electionType !== 'PREFERRED' && electionType !== 'UNCLEAN')
    throw new BadInput(`line ${line.line}: "type" must be PREFERRED or UNCLEAN`);
  return replay.cluster.call({
    type: 'electLeaders',
    electionType,
    topic: topic(),
    partition: numberField(line, 'partition'),
  });
}

/** Alters the configs of a topic, broker or group. A null value deletes the config. */
function alterConfigs({ replay, line, topic }: AdminCall): PendingCall {
  const { resource = 'TOPIC', name } = line.fields;
  if (resource !== 'TOPIC' && resource !== 'BROKER' && resource !== 'GROUP')
    throw new BadInput(`cannot be compared: configs of a ${String(resource)}`);
  const entries = Object.entries(objectField(line, 'config'));
  const entity =
    resource === 'TOPIC'
      ? { topic: typeof name === 'string' ? name : topic() }
      : resource === 'GROUP'
        ? { group: String(name) }
        : { broker: name === '' ? ('default' as const) : Number(name) };
  return replay.cluster.call({
    type: 'alterConfig',
    ...entity,
    set: Object.fromEntries(entries.filter(([, value]) => value !== null).map(([key, value]) => [key, String(value)])),
    remove: entries.filter(([, value]) => value === null).map(([key]) => key),
  });
}

/** Compares the outcome of a call with its line. The times in the message of a timeout are ignored. */
export function compareOutcome(line: TimelineLine, outcome: Outcome): string | null {
  const { result = 'ok', error = result, message, offset } = line.fields;
  if (error === 'ok') {
    if (!outcome.ok) return `expected success, got ${outcome.error}: ${outcome.message}`;
    return offset === undefined ? null : firstDifference([['offset', offset, Number(outcome.text)]]);
  }
  if (outcome.ok) return `expected ${String(error)}, but the call succeeded`;
  const timeless = (text: unknown): string =>
    error === 'TimeoutException' ? String(text).replaceAll(/\d{3,}/g, 'N') : String(text);
  return firstDifference([
    ['error', error, outcome.error],
    ['message', timeless(message ?? outcome.message), timeless(outcome.message)],
  ]);
}
