import { votersOf, type RaftState } from '../../engine/control-plane/kraft/raft/raft-state.ts';
import { decodeMetadataBatch } from '../../engine/control-plane/kraft/records/metadata-batch.ts';
import { newRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import type { WireMessage } from '../../engine/protocol/wire.ts';
import type { ServerEvent } from './test-quorum.ts';

/** The fields that the traces show of each message, at any depth. */
const MESSAGE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  'Vote request': ['preVote', 'replicaEpoch', 'lastOffset', 'lastOffsetEpoch'],
  'Vote response': ['voteGranted', 'leaderEpoch'],
  'BeginQuorumEpoch request': ['leaderEpoch'],
  'EndQuorumEpoch request': ['leaderEpoch', 'candidateId'],
  'Fetch request': ['fetchOffset', 'lastFetchedEpoch'],
  'Fetch response': ['highWatermark', 'divergingEpoch', 'snapshotId', 'records'],
  'FetchSnapshot request': ['snapshotId', 'position'],
  'FetchSnapshot response': ['position', 'size'],
  'BrokerRegistration response': ['brokerEpoch'],
  'BrokerHeartbeat response': ['isCaughtUp', 'isFenced', 'shouldShutDown'],
  'AlterPartition response': ['isr', 'leaderEpoch', 'partitionEpoch'],
};
const RECORD_FIELDS = [
  'brokerId',
  'fenced',
  'inControlledShutdown',
  'leader',
  'isr',
  'eligibleLeaderReplicas',
  'lastKnownElr',
  'leaderRecoveryState',
  'name',
  'value',
];

export function messageLine(message: WireMessage): string {
  if (message.kind !== 'request' && message.kind !== 'response') return message.kind;
  const title = `${message.api} ${message.kind}`;
  const error = findFields(message.body, ['errorCode']).find(([, code]) => code !== 0);
  if (error !== undefined) return `${title} ${errorName(Number(error[1]))}`;
  return [title, ...findFields(message.body, MESSAGE_FIELDS[title] ?? []).flatMap(fieldText)].join(' ');
}

function findFields(value: unknown, names: readonly string[]): [string, unknown][] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap((entry) => (names.includes(entry[0]) ? [entry] : findFields(entry[1], names)));
}

function fieldText([name, value]: [string, unknown]): string[] {
  const text =
    name === 'records' ? batchesText((value ?? []) as Uint8Array[]) : JSON.stringify(value).replaceAll('"', '');
  return text === '' || text.includes('endOffset:-1') ? [] : [`${name}=${text}`];
}

/** Writes each batch as its offsets and epoch, such as `1-7@1`. */
function batchesText(batches: readonly Uint8Array[]): string {
  return batches
    .map(decodeMetadataBatch)
    .map(
      ({ baseOffset, endOffset, epoch }) =>
        `${baseOffset}${endOffset - 1 > baseOffset ? `-${endOffset - 1}` : ''}@${epoch}`,
    )
    .join(',');
}

export function statusLine(raft: RaftState): string {
  const { config, role, epoch, highWatermark, log } = raft;
  const voters =
    raft.voterHistory.length === 0
      ? ''
      : ` voters=${votersOf(raft)
          .map(({ id }) => id)
          .join()}`;
  const batches = batchesText(batchesBetween(log, log.logStartOffset, log.logEndOffset));
  return `${config.local.id} ${role.name} epoch=${epoch} highWatermark=${highWatermark} log=[${batches}]${voters}`;
}

/** Returns the topic under which a script can show an event, and its lines. */
export function eventLines(event: ServerEvent, raft: RaftState): readonly [topic: string, ...lines: string[]] | null {
  switch (event.type) {
    case 'RaftRoleChanged':
      return [
        'roles',
        `becomes ${event.role}${event.role === 'Follower' ? ` of ${event.leaderId}` : ''} in epoch ${event.epoch} (${event.reason})`,
      ];
    case 'MetadataLogTruncated':
      return ['log', `truncates its log from ${event.from} to ${event.to}`];
    case 'MetadataReplayed':
      return ['log', `commits below ${event.endOffset}`];
    case 'MetadataSnapshotWritten':
      return ['log', `writes a snapshot below ${event.endOffset}`];
    case 'MetadataSnapshotFetched':
      return ['log', `replaces its log with the snapshot below ${event.endOffset}`];
    case 'ControllerActivated':
    case 'ControllerDeactivated':
      return ['controller', `${event.type} epoch=${event.controllerEpoch}`];
    case 'BrokerSessionExpired':
    case 'UncleanShutdownDetected':
      return ['controller', `${event.type} brokerId=${event.brokerId}`];
    case 'MetadataBatchAppended':
      return raft.role.name === 'Leader'
        ? ['controller', ...batchesBetween(raft.log, event.baseOffset, event.endOffset).flatMap(recordLines)]
        : null;
    default:
      return null;
  }
}

/** Lists the records of a batch with the fields that differ from their defaults. */
function recordLines(bytes: Uint8Array): string[] {
  const { baseOffset, records } = decodeMetadataBatch(bytes);
  return records.map(({ type, data }, i) => {
    const defaults = Object.entries(newRecord(type).data).flatMap(fieldText);
    const fields = Object.entries(data)
      .filter(([name]) => RECORD_FIELDS.includes(name))
      .flatMap(fieldText);
    return [`appends ${baseOffset + i}: ${type}`, ...fields.filter((text) => !defaults.includes(text))].join(' ');
  });
}
