import { unwrapRequest } from '../../../engine/control-plane/kraft/broker-adapter/envelope.ts';
import { decodeMetadataBatch } from '../../../engine/control-plane/kraft/records/metadata-batch.ts';
import { errorCode } from '../../../engine/protocol/errors.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../../engine/protocol/generated/apis.ts';
import type { WireMessage } from '../../../engine/protocol/wire.ts';
import type { WireOperation } from '../../../engine/protocol/zookeeper-types.ts';
import type { Statement } from '../statements.ts';
import type { SentMessage } from './control-recording.ts';
import { countIn } from './drawn.ts';
import { partsOf } from './ensemble-oracle.ts';

/** A drawn message, and the request that it answers. */
export interface LabelledMessage {
  readonly message: WireMessage;
  readonly request: WireMessage | undefined;
  /** That of the message or of its request. */
  readonly place: SentMessage['place'];
}

function requestBody<Api extends ApiName>(message: WireMessage | undefined, api: Api): RequestBodies[Api] | undefined {
  return message?.kind === 'request' && message.api === api ? (message.body as RequestBodies[Api]) : undefined;
}

function responseBody<Api extends ApiName>(message: WireMessage, api: Api): ResponseBodies[Api] | undefined {
  return message.kind === 'response' && message.api === api ? (message.body as ResponseBodies[Api]) : undefined;
}

function fetchedIn(
  message: WireMessage,
): ResponseBodies['Fetch']['responses'][number]['partitions'][number] | undefined {
  return responseBody(message, 'Fetch')?.responses[0]?.partitions[0];
}

/** Returns the operation of a request to ZooKeeper, without its check of the controller epoch. */
function operationIn(
  message: WireMessage | undefined,
): { op: WireOperation['op']; path?: string; data?: unknown } | undefined {
  return message?.kind === 'zkRequest' ? partsOf(message.operation).find(({ op }) => op !== 'check') : undefined;
}

function isWrite(message: WireMessage): boolean {
  return ['create', 'setData', 'delete'].includes(operationIn(message)?.op ?? '');
}

function isState(
  state: { readonly leader: number; readonly isr: readonly number[] },
  leader = '-1',
  isr = '',
): boolean {
  return state.leader === +leader && state.isr.join() === isr;
}

/** The text on a batch, and the type of a record that it must contain. */
const CARGO: Readonly<Record<string, RegExp>> = {
  Broker: /Broker/,
  Controller: /Controller/,
  Topic: /Topic/,
  Partition: /^Partition/,
  Config: /^Config/,
  Epoch: /^LeaderChange/,
  Voters: /^Voters/,
};

const FORWARDED: Readonly<Record<string, RegExp>> = {
  'Create a topic': /^CreateTopics$/,
  'Delete a topic': /^DeleteTopics$/,
  'Add partitions': /^CreatePartitions$/,
  'Change a config': /AlterConfigs$/,
  'Change a quota': /^AlterClientQuotas$/,
  'Elect leaders': /^ElectLeaders$/,
  'Move replicas': /^AlterPartitionReassignments$/,
  'Add a voter': /^AddRaftVoter$/,
  'Remove a voter': /^RemoveRaftVoter$/,
};

const KINDS: Readonly<Record<string, WireMessage['kind']>> = {
  Ping: 'zkPing',
  Vote: 'zabNotification',
  Proposal: 'zabProposal',
  Acknowledgment: 'zabAck',
  Commit: 'zabCommit',
};

const STATE = String.raw`(?:leader (\d+)|no leader), ISR \[([\d,]*)\]`;

/** The labels of the messages on Controllers. */
export const MESSAGE_STATEMENTS: readonly Statement<LabelledMessage>[] = [
  [
    /^(Pre-vote|Vote) for (\d+)\?$/g,
    ({ message }, kind, id) => {
      const asked = requestBody(message, 'Vote')?.topics[0]?.partitions[0];
      return asked?.preVote === (kind === 'Pre-vote') && asked.replicaId === Number(id);
    },
  ],
  [
    /^(Pre-vote|Vote) (granted|rejected)$/g,
    ({ message, request }, kind, result) =>
      requestBody(request, 'Vote')?.topics[0]?.partitions[0]?.preVote === (kind === 'Pre-vote') &&
      responseBody(message, 'Vote')?.topics[0]?.partitions[0]?.voteGranted === (result === 'granted'),
  ],
  [
    /^(\d+) is active in epoch (\d+)$/g,
    ({ message }, id, epoch) => {
      const named =
        requestBody(message, 'BeginQuorumEpoch')?.topics[0]?.partitions[0] ?? fetchedIn(message)?.currentLeader;
      return named?.leaderId === Number(id) && named.leaderEpoch === Number(epoch);
    },
  ],
  [
    /^(\d+) resigns from epoch (\d+)$/g,
    ({ message }, id, epoch) => {
      const named = requestBody(message, 'EndQuorumEpoch')?.topics[0]?.partitions[0];
      return named?.leaderId === Number(id) && named.leaderEpoch === Number(epoch);
    },
  ],
  [/^No active controller$/g, ({ message }) => fetchedIn(message)?.currentLeader.leaderId === -1],
  [
    /^Fetch offset (\d+)$/g,
    ({ message }, offset) => requestBody(message, 'Fetch')?.topics[0]?.partitions[0]?.fetchOffset === Number(offset),
  ],
  [
    /^Fetched(?: (\d+)(?:–(\d+))?(?: (\w+))?)?$/g,
    ({ message }, from, last = from, cargo) => {
      const batches = (fetchedIn(message)?.records ?? []).map(decodeMetadataBatch);
      const types = batches.flatMap(({ records }) => records.map(({ type }) => type));
      const hasRange = batches[0]?.baseOffset === Number(from) && batches.at(-1)?.endOffset === Number(last) + 1;
      const hasCargo = cargo === undefined || types.some((type) => CARGO[cargo]?.test(type));
      return types.length > 0 && (from === undefined || hasRange) && hasCargo;
    },
  ],
  [
    /^(?:Committed below (\d+)|No records)$/g,
    ({ message }, offset = '-1') =>
      fetchedIn(message)?.highWatermark === +offset && (fetchedIn(message)?.records ?? []).length === 0,
  ],
  [
    /^Epoch (\d+) ended at (\d+)$/g,
    ({ message }, epoch, offset) => {
      const end = fetchedIn(message)?.divergingEpoch;
      return end?.epoch === Number(epoch) && end.endOffset === Number(offset);
    },
  ],
  [/^Fetch the snapshot first$/g, ({ message }) => (fetchedIn(message)?.snapshotId.endOffset ?? -1) >= 0],
  [/^Fetch the snapshot$/g, ({ message }) => requestBody(message, 'FetchSnapshot') !== undefined],
  [
    /^Snapshot of 0–(\d+)$/g,
    ({ message }, last) =>
      responseBody(message, 'FetchSnapshot')?.topics[0]?.partitions[0]?.snapshotId.endOffset === Number(last) + 1,
  ],
  [
    new RegExp(`^(${Object.keys(FORWARDED).join('|')})$`, 'g'),
    ({ message }, label = '') => {
      const envelope = requestBody(message, 'Envelope');
      const request = envelope === undefined ? message : unwrapRequest(envelope);
      return request.kind === 'request' && FORWARDED[label]?.test(request.api) === true;
    },
  ],
  [
    /^Response$/g,
    ({ message }) => message.kind === 'response' && (responseBody(message, 'Envelope')?.errorCode ?? 0) === 0,
  ],
  [/^Register$/g, ({ message }) => requestBody(message, 'BrokerRegistration') !== undefined],
  [/^Change an ISR$/g, ({ message }) => requestBody(message, 'AlterPartition') !== undefined],
  [/^(\w+) response$/g, ({ message }, api) => message.kind === 'response' && message.api === api],
  [
    /^(LeaderAndIsr|UpdateMetadata|StopReplica|ControlledShutdown)(?:$| ·)/g,
    ({ message }, api) => message.kind === 'request' && message.api === api,
  ],
  [
    /· controller epoch (\d+)$/g,
    ({ message }, epoch) =>
      message.kind === 'request' && 'controllerEpoch' in message.body && message.body.controllerEpoch === Number(epoch),
  ],
  [
    new RegExp(`^LeaderAndIsr · ${STATE}$`, 'g'),
    ({ message }, leader, isr) =>
      requestBody(message, 'LeaderAndIsr')?.topicStates.some(({ partitionStates }) =>
        partitionStates.some((state) => isState(state, leader, isr)),
      ) === true,
  ],
  [
    /^Rejected: STALE_CONTROLLER_EPOCH$/g,
    ({ message }) =>
      message.kind === 'response' &&
      'errorCode' in message.body &&
      message.body.errorCode === errorCode('STALE_CONTROLLER_EPOCH'),
  ],
  [
    /^Watch: (\S+) (changed|deleted)$/g,
    ({ message }, path, event) =>
      message.kind === 'zkWatchEvent' &&
      message.path === path &&
      (message.event === 'deleted') === (event === 'deleted'),
  ],
  [
    /^Create (\/\S*)$/g,
    ({ message }, path) => operationIn(message)?.op === 'create' && operationIn(message)?.path === path,
  ],
  [
    /^(Created|Too late: NODEEXISTS)$/g,
    ({ message, request }, label) =>
      operationIn(request)?.path === '/controller' &&
      message.kind === 'zkReply' &&
      message.result.error === (label === 'Created' ? null : 'NODEEXISTS'),
  ],
  [/^Read (\/\S*)$/g, ({ message }, path) => !isWrite(message) && operationIn(message)?.path === path],
  [
    /^Read ([\d,]+) partition states?$/g,
    ({ message, place }, count) =>
      place?.count === countIn(count) && !isWrite(message) && operationIn(message)?.path?.endsWith('/state') === true,
  ],
  [/^Write (\/\S*)$/g, ({ message }, path) => isWrite(message) && operationIn(message)?.path === path],
  [/^Write ([\d,]+) znodes$/g, ({ message, place }, count) => isWrite(message) && place?.count === countIn(count)],
  [
    /^Write a partition’s state$/g,
    ({ message }) => isWrite(message) && operationIn(message)?.path?.endsWith('/state') === true,
  ],
  [
    new RegExp(`^Write ${STATE}$`, 'g'),
    ({ message }, leader, isr) =>
      isWrite(message) &&
      isState(JSON.parse(String(operationIn(message)?.data)) as Parameters<typeof isState>[0], leader, isr),
  ],
  [
    /^Response ([\d,]+) of ([\d,]+)$/g,
    ({ message, place }, position, count) =>
      message.kind === 'zkReply' && place?.position === countIn(position) && place.count === countIn(count),
  ],
  [
    /^Rejected: old controller epoch$/g,
    ({ message, request }) =>
      message.kind === 'zkReply' &&
      message.result.error === 'BADVERSION' &&
      request?.kind === 'zkRequest' &&
      partsOf(request.operation)[message.result.failedIndex ?? -1]?.op === 'check',
  ],
  [/^Session expired$/g, ({ message }) => message.kind === 'zkConnected' && message.timeoutMs === 0],
  [new RegExp(`^(${Object.keys(KINDS).join('|')})$`, 'g'), ({ message }, label = '') => message.kind === KINDS[label]],
];
