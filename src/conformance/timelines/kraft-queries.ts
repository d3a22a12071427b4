import { readFile, listPaths } from '../../engine/kernel/files.ts';
import type { MetadataLogWatcher } from './metadata-log-watcher.ts';
import { controllerHostOf, nodeHost, type QuorumWatcher } from './quorum-watcher.ts';
import type { Replay } from './replay.ts';
import { type TimelineLine, objectField, stringField, numberField, listField, targetId } from './timeline.ts';
import { firstDifference } from '../checker.ts';
import { clusterImage, serversOf } from '../../engine/world/cluster-image.ts';
import { describeTopicPartitionsRequest } from '../../engine/protocol/generated/describe-topic-partitions-request.ts';
import { brokerServer } from './recorded-cluster.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import { describeQuorumRequest } from '../../engine/protocol/generated/describe-quorum-request.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { compareStrings } from '../../engine/kernel/order.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { utf8Decode } from '../../engine/kernel/bytes.ts';

const CONTROLLER_PORT = 9093;
/** The number of NoOpRecords that are written within the general tolerance, and one more that may be in flight. */
const LAG_TOLERANCE = 4;

/** Compares a `brokers` line. The epochs themselves are offsets, which are chance. */
export function compareBrokers(replay: Replay, line: TimelineLine): void {
  const recorded = Object.keys(objectField(line, 'epochs')).map(Number);
  replay.check(line, firstDifference([['brokers', recorded, clusterImage(replay.cluster.world).liveBrokers]]));
}

/** Compares a broker's response to DescribeTopicPartitions. */
export function compareTopicPartitions(replay: Replay, line: TimelineLine): void {
  const request = describeTopicPartitionsRequest({ topics: [{ name: stringField(line, 'topic') }] });
  const [topic] = replay.cluster.request(
    brokerServer(numberField(line, 'broker')),
    'DescribeTopicPartitions',
    0,
    request,
  ).topics;
  const recorded = listField(line, 'partitions');
  const found = (topic?.partitions ?? []).map((one) => ({
    partition: one.partitionIndex,
    leader: one.leaderId,
    leaderEpoch: one.leaderEpoch,
    replicas: one.replicaNodes,
    isr: one.isrNodes,
    elr: one.eligibleLeaderReplicas,
    lastKnownElr: one.lastKnownElr,
    offline: one.offlineReplicas,
  }));
  replay.check(
    line,
    firstDifference([
      ['error', line.fields['error'] ?? 'NONE', errorName(topic?.errorCode ?? -1)],
      ['partition count', recorded.length, found.length],
      ...found.map((partition, i) => [`partition ${i}`, recorded[i], partition] as const),
    ]),
  );
}

/** Compares a controller's response to DescribeQuorum. Offsets are chance, but not how far each replica is behind. */
export function compareQuorumDescription(replay: Replay, quorum: QuorumWatcher, line: TimelineLine): void {
  const server = { host: controllerHostOf(replay, Number(stringField(line, 'asked').slice(1))), port: CONTROLLER_PORT };
  const request = describeQuorumRequest({
    topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
  });
  const response = replay.cluster.request(server, 'DescribeQuorum', 2, request);
  const found = response.topics[0]?.partitions[0];
  const error = firstDifference([
    ['error', line.fields['error'] ?? 'NONE', errorName(found?.errorCode ?? response.errorCode)],
  ]);
  if (error !== null || found === undefined || 'error' in line.fields) return replay.check(line, error);
  const lags = (['voters', 'observers'] as const).flatMap((field) => {
    const ours = field === 'voters' ? found.currentVoters : found.observers;
    const recorded = Object.entries(objectField(line, field));
    return [
      [`number of ${field}`, recorded.length, ours.length] as const,
      ...recorded.map(([id, endOffset]) => {
        const replica = ours.find(({ replicaId }) => replicaId === replay.controllerFor(Number(id)));
        const expected = endOffset === -1 ? 'unknown' : numberField(line, 'highWatermark') - Number(endOffset);
        const lag = replica?.logEndOffset === -1 ? 'unknown' : found.highWatermark - (replica?.logEndOffset ?? NaN);
        return [
          `lag of ${id}`,
          expected,
          Math.abs(Number(expected) - Number(lag)) <= LAG_TOLERANCE ? expected : lag,
        ] as const;
      }),
    ];
  });
  replay.check(
    line,
    firstDifference([
      ['leader', replay.controllerFor(numberField(line, 'leader')), found.leaderId],
      ['epoch', quorum.epochFor(numberField(line, 'epoch')), found.leaderEpoch],
      ...lags,
    ]),
  );
}

/** Compares the names in a broker's log directory. */
export function compareListing(replay: Replay, line: TimelineLine): void {
  const paths = listPaths(replay.cluster.diskOf(brokerHost(numberField(line, 'broker'))));
  const comparable = (names: readonly unknown[]): readonly string[] =>
    names.map((name) => String(name).replace(/\.[\da-f]{32}-/, '.*-')).sort(compareStrings);
  const recorded = comparable(listField(line, 'names'));
  const found = comparable([...new Set(paths.map((path) => path.split('/')[0]))]);
  replay.check(
    line,
    firstDifference([
      ['missing', [], recorded.filter((name) => !found.includes(name))],
      ['names', recorded, found],
    ]),
  );
}

/** Compares the text of a server's file, where null means that it does not exist. */
export function compareServerFile(
  {
    replay,
    quorum,
    log,
  }: { readonly replay: Replay; readonly quorum: QuorumWatcher; readonly log: MetadataLogWatcher },
  line: TimelineLine,
): void {
  const file = stringField(line, 'file');
  const target = stringField(line, 'target');
  const isQuorumState = file.endsWith('quorum-state');
  const found = textOf(
    replay,
    isQuorumState && target.startsWith('n') ? controllerHostOf(replay, targetId(line)) : nodeHost(replay, target),
    file,
  );
  if (line.fields['text'] === null || found === null)
    return replay.check(line, firstDifference([[file, line.fields['text'], found]]));
  const recorded = stringField(line, 'text');
  // A leader's file has no vote. Whether another node has voted, and for whom, is chance.
  const hasVote =
    isQuorumState && !recorded.includes(`"leaderId":${targetId(line)},`) && !recorded.includes('"leaderId":-1,');
  const comparable = (text: string): string =>
    withoutIds(hasVote ? text.replace(/"votedId":-?\d+/, '"votedId":*') : text);
  const expected = recorded
    .replace(/(?<="leaderId":)\d+/, (id) => String(replay.controllerFor(Number(id))))
    .replace(/(?<="leaderEpoch":)\d+/, (epoch) => String(quorum.epochFor(Number(epoch))))
    .replace(/(?<="brokerEpoch":)\d+/, () => String(log.brokerEpochOf(targetId(line))));
  replay.check(line, firstDifference([[file, comparable(expected), comparable(found)]]));
}

/** Compares the files that formatting a node's directory wrote. Our nodes format theirs when they first start. */
export function compareFormat(replay: Replay, line: TimelineLine): void {
  const host =
    serversOf(replay.cluster.world).find(({ brokerId, quorumId }) => (brokerId ?? quorumId) === targetId(line))?.host ??
    '';
  const disk = replay.cluster.diskOf(host);
  // The voters in a first snapshot have host names, so its size differs.
  const hasVoters = listField(line, 'args').some((arg) => arg === '--standalone' || arg === '--initial-controllers');
  const files = Object.entries(objectField(line, 'files')).map(([path, recorded]) => {
    if (!/^\d+ bytes$/.test(String(recorded)))
      return [path, withoutIds(String(recorded)), withoutIds(textOf(replay, host, path) ?? '')] as const;
    const image = mapGet(disk, path);
    return [path, recorded, image !== undefined && hasVoters ? recorded : `${image?.sizeBytes ?? 'no'} bytes`] as const;
  });
  replay.check(line, firstDifference(files));
}

export function textOf(replay: Replay, host: string, path: string): string | null {
  const bytes = readFile(replay.cluster.diskOf(host), path);
  return bytes === null ? null : utf8Decode(bytes);
}

/** Masks UUIDs, and the date in a properties file. */
function withoutIds(text: string): string {
  return text.replaceAll(/(?<=[="])[\w-]{22}(?=["\n])/g, '*').replace(/^#.+$/m, '#date');
}
