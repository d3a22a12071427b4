import { ZERO_UUID } from '../../protocol/codec.ts';
import type {
  DescribeQuorumResponse,
  DescribeQuorumResponsePartitionData as Quorum,
  DescribeQuorumResponseReplicaState as Replica,
} from '../../protocol/generated/describe-quorum-response.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import { required } from '../../kernel/assert.ts';
import type { ApiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import { compareStrings } from '../../kernel/order.ts';
import { metadataVersionName } from '../../protocol/metadata-versions.ts';

/** Formats the quorum like `kafka-metadata-quorum describe --status` (MetadataQuorumCommand). */
export function quorumStatusText(clusterId: string, quorum: Quorum, nodes: DescribeQuorumResponse['nodes']): string {
  const leader = leaderOf(quorum);
  const slowest = quorum.currentVoters.reduce((min, voter) => (voter.logEndOffset < min.logEndOffset ? voter : min));
  const isKnown = leader.lastCaughtUpTimestamp >= 0 && slowest.lastCaughtUpTimestamp >= 0;
  const lagMs = isKnown ? leader.lastCaughtUpTimestamp - slowest.lastCaughtUpTimestamp : -1;
  const listOf = (replicas: readonly Replica[]): string =>
    `[${replicas.map((one) => nodeText(one, nodes)).join(', ')}]`;
  return Object.entries({
    ClusterId: clusterId,
    LeaderId: quorum.leaderId,
    LeaderEpoch: quorum.leaderEpoch,
    HighWatermark: quorum.highWatermark,
    MaxFollowerLag: leader.logEndOffset - slowest.logEndOffset,
    MaxFollowerLagTimeMs: slowest === leader ? 0 : lagMs,
    CurrentVoters: listOf(quorum.currentVoters),
    CurrentObservers: listOf(quorum.observers),
  })
    .map(([name, value]) => `${`${name}:`.padEnd(24)}${value}`)
    .join('\n');
}

function nodeText({ replicaId, replicaDirectoryId }: Replica, nodes: DescribeQuorumResponse['nodes']): string {
  const listeners = nodes.find(({ nodeId }) => nodeId === replicaId)?.listeners ?? [];
  const endpoints = listeners.map(({ name, host, port }) => `"${name}://${host}:${port}"`);
  const fields = [
    `"id": ${replicaId}`,
    ...(replicaDirectoryId === ZERO_UUID ? [] : [`"directoryId": "${uuidToBase64(replicaDirectoryId)}"`]),
    ...(endpoints.length === 0 ? [] : [`"endpoints": [${endpoints.join(', ')}]`]),
  ];
  return `{${fields.join(', ')}}`;
}

/** Formats the quorum like `describe --replication`. With `nowMs`, times are relative to it (`--human-readable`). */
export function quorumReplicationText(quorum: Quorum, nowMs: number | null): string {
  const leader = leaderOf(quorum);
  const time = (ms: number): string => (nowMs === null || ms < 0 ? String(ms) : `${nowMs - ms} ms ago`);
  const rowOf = (replica: Replica, status: string): readonly string[] => [
    String(replica.replicaId),
    uuidToBase64(replica.replicaDirectoryId),
    String(replica.logEndOffset),
    String(leader.logEndOffset - replica.logEndOffset),
    time(replica.lastFetchTimestamp),
    time(replica.lastCaughtUpTimestamp),
    status,
  ];
  const rows = [
    ['NodeId', 'DirectoryId', 'LogEndOffset', 'Lag', 'LastFetchTimestamp', 'LastCaughtUpTimestamp', 'Status'],
    rowOf(leader, 'Leader'),
    ...quorum.currentVoters.filter((voter) => voter !== leader).map((voter) => rowOf(voter, 'Follower')),
    ...quorum.observers.map((observer) => rowOf(observer, 'Observer')),
  ];
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) => row.map((cell, i) => `${cell.padEnd(widthOf(i))}\t`).join('')).join('\n');
}

function leaderOf({ currentVoters, observers, leaderId }: Quorum): Replica {
  // A leader that has removed itself from the voters is an observer until it resigns.
  return required(
    [...currentVoters, ...observers].find(({ replicaId }) => replicaId === leaderId),
    'the leader in its own quorum description',
  );
}

/** A node as `kafka-cluster list-endpoints` shows it. Only a broker has `isFenced`. */
interface Endpoint {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly isFenced?: boolean;
}

/** Formats nodes like `kafka-cluster list-endpoints` (ClusterTool). */
export function endpointsText(type: 'broker' | 'controller', nodes: readonly Endpoint[]): string {
  const hostWidth = Math.max(0, ...nodes.map(({ host }) => host.length));
  const rackWidth = Math.max(0, ...nodes.map(({ rack }) => rack?.length ?? 0)) || 10;
  const widths = [10, hostWidth, 10, rackWidth, ...(type === 'broker' ? [10] : []), 15];
  const state = (text: string): readonly string[] => (type === 'broker' ? [text] : []);
  return [
    ['ID', 'HOST', 'PORT', 'RACK', ...state('STATE'), 'ENDPOINT_TYPE'],
    ...nodes.map(({ id, host, port, rack, isFenced }) => [
      String(id),
      host,
      String(port),
      rack ?? 'null',
      ...state(isFenced === true ? 'fenced' : 'unfenced'),
      type,
    ]),
  ]
    .map((row) => row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' '))
    .join('\n');
}

/** Formats features like `kafka-features describe` (FeatureCommand). */
export function featuresText({
  supportedFeatures,
  finalizedFeatures,
  finalizedFeaturesEpoch,
}: ApiVersionsResponse): string {
  return [...supportedFeatures]
    .sort((a, b) => compareStrings(a.name, b.name))
    .map(({ name, minVersion, maxVersion }) => {
      const text = (level: number): string =>
        ((name === 'metadata.version' ? metadataVersionName(level) : null) ?? String(level)).padEnd(15);
      const level = finalizedFeatures.find((one) => one.name === name)?.maxVersionLevel ?? 0;
      return [
        `Feature: ${name.padEnd(40)}`,
        `SupportedMinVersion: ${text(minVersion)}`,
        `SupportedMaxVersion: ${text(maxVersion)}`,
        `FinalizedVersionLevel: ${text(level)}`,
        `Epoch: ${finalizedFeaturesEpoch < 0 ? '-' : finalizedFeaturesEpoch}`,
      ].join('  ');
    })
    .join('\n');
}
