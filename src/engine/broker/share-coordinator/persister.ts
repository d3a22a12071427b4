import type { SystemInput } from '../../kernel/system.ts';
import { LATEST_TIMESTAMP } from '../../log/list-offsets.ts';
import type { NodeAddress, QueuedRequest } from '../../network-client/contract.ts';
import { exponentialBackoffMs } from '../../network-client/exponential-backoff.ts';
import {
  onNetworkInput,
  queueRequest,
  type NetworkResult,
  type NetworkClientState,
  newNetworkClient,
} from '../../network-client/network-client.ts';
import { isHandledBy } from '../../protocol/api-handlers.ts';
import { type ErrorName, errorName } from '../../protocol/errors.ts';
import { findCoordinatorRequest } from '../../protocol/generated/find-coordinator-request.ts';
import {
  listOffsetsRequestListOffsetsPartition,
  listOffsetsRequest,
} from '../../protocol/generated/list-offsets-request.ts';
import { SHARE_KEY_TYPE } from '../../protocol/share-protocol.ts';
import type { WireMessage, ResponseFrame } from '../../protocol/wire.ts';
import { networkScope } from '../contract/network.ts';
import { type ShareWork, setShareTimer, existingTopic, deadlineIn } from '../coordinators/share-work.ts';
import { findPartition, nodeOf, findTopic } from '../metadata/metadata-cache.ts';
import { type SharePartitionId, sharePartitionKey } from '../shares/share-partition.ts';
import {
  type PersisterCall,
  type PersisterPurpose,
  shareError,
  type PendingCall,
  NO_STATE_FIELDS,
  type ShareError,
  type StateFields,
} from '../shares/share-state.ts';
import { enqueueCoordinatorEvent, type BrokerState } from '../state/broker-state.ts';
import { statePartitionOf } from './state-log.ts';
import { SHARE_PERSISTER } from '../contract/owners.ts';
import { SHARE_STATE_TOPIC } from '../metadata/internal-topics.ts';

/** Kafka hard-codes the retries of PersisterStateManager. */
const MAX_ATTEMPTS = 5;
const BACKOFF = { initialMs: 1000, maxMs: 30_000 };
const RETRIED: readonly ErrorName[] = [
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'NETWORK_EXCEPTION',
  'UNKNOWN_TOPIC_OR_PARTITION',
];

/**
 * Sends calls to the share coordinators of their partitions, with retries (DefaultStatePersister). When all have a
 * result, a `persisted` event with the same purpose is queued.
 */
export function callPersister(work: ShareWork, calls: readonly PersisterCall[], purpose: PersisterPurpose): void {
  work.share.operations = [
    ...work.share.operations,
    { purpose, calls: calls.map((call) => ({ call, attempts: 0, notBeforeUs: 0, tag: null, result: null })) },
  ];
  runPersister(work);
}

export function onPersisterInput(work: ShareWork, input: SystemInput<WireMessage, never>): void {
  applyEvents(work, onNetworkInput(networkOf(work), input, networkScope(work.scope)));
  runPersister(work);
}

/** Sends the calls that are due. Those that have waited for the same broker share a request if their API and group match. */
export function runPersister(work: ShareWork): void {
  const { state, share, scope } = work;
  const { nowUs } = scope.context;
  const due = allCalls(work)
    .filter(({ tag, result, notBeforeUs }) => tag === null && result === null && notBeforeUs <= nowUs)
    .map((pending) => ({ pending, node: destinationOf(state, pending.call) }));
  const unroutable = due.filter(({ node }) => node === null).map(({ pending }) => pending);
  if (unroutable[0] !== undefined) requestStateTopic(work, unroutable[0].call);
  updateCalls(work, unroutable, (pending) =>
    withResult(
      work,
      pending,
      shareError(pending.call.api === 'ListOffsets' ? 'LEADER_NOT_AVAILABLE' : 'COORDINATOR_NOT_AVAILABLE'),
    ),
  );
  const busy = new Set(allCalls(work).map(({ tag }) => tag));
  for (const {
    pending: { call },
    node,
  } of due) {
    const tag = String(node?.nodeId);
    if (node === null || busy.has(tag)) continue;
    busy.add(tag);
    const batch = due
      .filter((other) => other.node?.nodeId === node.nodeId)
      .map(({ pending }) => pending)
      .filter((other) => other.call.api === call.api && other.call.groupId === call.groupId);
    updateCalls(work, batch, (pending) => ({ ...pending, tag }));
    send(
      work,
      requestFor(
        state,
        call,
        batch.map((pending) => pending.call),
        { node, tag, expectsResponse: true },
      ),
    );
  }
  for (const operation of share.operations) {
    const results = operation.calls.flatMap(({ result }) => result ?? []);
    if (results.length < operation.calls.length) continue;
    share.operations = share.operations.filter((other) => other !== operation);
    work.state = enqueueCoordinatorEvent(work.state, { type: 'persisted', purpose: operation.purpose, results });
  }
  const retries = allCalls(work)
    .map(({ notBeforeUs }) => notBeforeUs)
    .filter((atUs) => atUs > nowUs);
  if (retries.length > 0) setShareTimer(work, ['retry'], Math.min(...retries));
}

function allCalls({ share }: ShareWork): readonly PendingCall[] {
  return share.operations.flatMap(({ calls }) => calls);
}

function updateCalls(
  { share }: ShareWork,
  chosen: readonly PendingCall[],
  update: (pending: PendingCall, index: number) => PendingCall,
): void {
  if (chosen.length === 0) return;
  const updated = new Map(chosen.map((pending, index) => [pending, update(pending, index)]));
  share.operations = share.operations.map(({ purpose, calls }) => ({
    purpose,
    calls: calls.map((pending) => updated.get(pending) ?? pending),
  }));
}

function destinationOf(state: BrokerState, call: PersisterCall): NodeAddress | null {
  const partition =
    call.api === 'ListOffsets'
      ? findPartition(state.metadata, existingTopic(state, call) ?? '', call.partition)
      : findPartition(state.metadata, SHARE_STATE_TOPIC, statePartitionOf(state, call));
  return partition === null ? null : nodeOf(state.metadata, partition.leader);
}

/** Sends FindCoordinator, which creates the state topic if it is missing. The metadata cache then has the answer. */
function requestStateTopic(work: ShareWork, id: SharePartitionId): void {
  if (findTopic(work.state.metadata, SHARE_STATE_TOPIC) !== null) return;
  const { brokerId: nodeId, host, port } = work.state.identity;
  send(work, {
    node: { nodeId, host, port },
    tag: 'find',
    expectsResponse: true,
    api: 'FindCoordinator',
    body: findCoordinatorRequest({ keyType: SHARE_KEY_TYPE, coordinatorKeys: [sharePartitionKey(id)] }),
  });
}

/** Builds a request with one topic entry for each call, so that the results come back in the order of the calls. */
function requestFor(
  state: BrokerState,
  { api, groupId }: PersisterCall,
  calls: readonly PersisterCall[],
  envelope: Pick<QueuedRequest, 'node' | 'tag' | 'expectsResponse'>,
): QueuedRequest {
  if (api !== 'ListOffsets')
    return {
      ...envelope,
      api,
      body: {
        groupId,
        topics: calls.map((call) => ({ topicId: call.topicId, partitions: [{ ...NO_STATE_FIELDS, ...call }] })),
      },
    };
  const topics = calls.map((call) => ({
    name: existingTopic(state, call) ?? '',
    partitions: [
      listOffsetsRequestListOffsetsPartition({ partitionIndex: call.partition, timestamp: LATEST_TIMESTAMP }),
    ],
  }));
  return { ...envelope, api, body: listOffsetsRequest({ replicaId: -1, topics }) };
}

function send(work: ShareWork, request: QueuedRequest): void {
  applyEvents(work, queueRequest(networkOf(work), request, networkScope(work.scope)));
}

function applyEvents(work: ShareWork, { client, events }: NetworkResult): void {
  work.share.network = client;
  for (const event of events) {
    if (event.type !== 'response' && event.type !== 'failed') continue;
    const answers = event.type === 'response' ? answersIn(event.frame) : [];
    updateCalls(
      work,
      allCalls(work).filter(({ tag }) => tag === event.tag),
      (pending, index) =>
        withResult(
          work,
          pending,
          answers[index] ?? shareError(event.type === 'failed' ? 'NETWORK_EXCEPTION' : 'UNKNOWN_SERVER_ERROR'),
        ),
    );
  }
}

type Answer = ShareError & Partial<StateFields>;

function answersIn(frame: ResponseFrame): readonly Answer[] {
  if (isHandledBy(frame, 'shareCoordinator'))
    return frame.body.results.flatMap(({ partitions }): readonly Answer[] => partitions);
  if (frame.api !== 'ListOffsets') return [];
  return frame.body.topics.flatMap(({ partitions }) =>
    partitions.map((listed) => ({ ...shareError(errorName(listed.errorCode)), startOffset: listed.offset })),
  );
}

function withResult(work: ShareWork, { call, attempts }: PendingCall, answer: Answer): PendingCall {
  if (attempts >= MAX_ATTEMPTS || !RETRIED.includes(errorName(answer.errorCode)))
    return { call, attempts, notBeforeUs: 0, tag: null, result: { ...NO_STATE_FIELDS, ...call, ...answer } };
  const waitMs = exponentialBackoffMs(BACKOFF, attempts, work.scope.context.draw('persister-backoff'));
  return { call, attempts: attempts + 1, notBeforeUs: deadlineIn(work, waitMs), tag: null, result: null };
}

function networkOf({ share, state }: ShareWork): NetworkClientState {
  return (
    share.network ??
    newNetworkClient({
      owner: SHARE_PERSISTER,
      clientId: `Persister-client-${state.identity.brokerId}`,
      requestTimeoutMs: state.config.requestTimeoutMs,
      reconnectBackoffMs: 50,
      reconnectBackoffMaxMs: 50,
      connectionSetupTimeoutMs: 10_000,
      maxInFlightPerConnection: 1,
      discoverApiVersions: false,
      release: state.features.release,
    })
  );
}
