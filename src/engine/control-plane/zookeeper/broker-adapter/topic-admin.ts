import type { BrokerConfigSources } from '../../../configs/broker-sources.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import { CONFIG_SOURCES, describeTopicConfigs } from '../../../configs/describe-configs.ts';
import { unreachable } from '../../../kernel/assert.ts';
import { msToUs } from '../../../kernel/units.ts';
import { uuidFromBase64, uuidToBase64 } from '../../../log/partition-metadata.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';
import { errorCode } from '../../../protocol/errors.ts';
import { makeRequest } from '../../../protocol/frames.ts';
import { LATEST_VERSIONS } from '../../../protocol/generated/apis.ts';
import type { CreatePartitionsRequest } from '../../../protocol/generated/create-partitions-request.ts';
import {
  createPartitionsResponse,
  createPartitionsResponseCreatePartitionsTopicResult,
} from '../../../protocol/generated/create-partitions-response.ts';
import { createTopicsRequest, type CreateTopicsRequest } from '../../../protocol/generated/create-topics-request.ts';
import {
  createTopicsResponse,
  createTopicsResponseCreatableTopicConfigs,
  createTopicsResponseCreatableTopicResult,
  type CreateTopicsResponseCreatableTopicConfigs,
} from '../../../protocol/generated/create-topics-response.ts';
import type { DeleteTopicsRequest } from '../../../protocol/generated/delete-topics-request.ts';
import {
  deleteTopicsResponse,
  deleteTopicsResponseDeletableTopicResult,
} from '../../../protocol/generated/delete-topics-response.ts';
import { deletionPath, DELETIONS_PATH, TOPICS_PATH } from '../../../protocol/znodes.ts';
import { type ZkOperation, type ZkResult, childrenOf } from '../client/contract.ts';
import { topicError, type PendingAdmin, type TopicAdminState, type TopicResult, type AdminWork } from './admin-work.ts';
import { TOPIC_ADMIN } from './topic-admin-contract.ts';
import { validateTopics, precheckTopics } from './topic-creation.ts';
import { createPartitionsReads, precheckCreatePartitions, validateCreatePartitions } from './create-partitions.ts';

export const NEW_TOPIC_ADMIN: TopicAdminState = { pending: [], nextTag: 1 };

/**
 * Starts an admin request. It first runs the checks that do not need ZooKeeper, then reads the znodes for the remaining
 * checks.
 */
export function beginAdminRequest(work: AdminWork, requestId: number, frame: PendingAdmin['frame']): void {
  const deadlineUs = work.scope.context.nowUs + msToUs(Math.max(0, frame.body.timeoutMs));
  const pending: PendingAdmin = { requestId, frame, tag: null, stage: 'reading', results: [], deadlineUs };
  if (!work.facts.isController)
    return respond(work, {
      ...pending,
      results: namesOf(frame).map((name) => topicError(name, 'NOT_CONTROLLER', null)),
    });
  switch (frame.api) {
    case 'CreateTopics':
      return beginCreation(work, pending, frame.body);
    case 'CreatePartitions':
      return beginCreatePartitions(work, pending, frame.body);
    case 'DeleteTopics':
      return beginDeletion(work, { ...pending, stage: 'writing', results: validateDeletions(work, frame.body) });
    default:
      return unreachable(frame);
  }
}

/** Starts an internal topic creation. It runs on any broker and does not wait for leaders (the timeout is 0). */
export function beginInternalCreation(work: AdminWork, creation: number, topics: CreateTopicsRequest['topics']): void {
  const body = createTopicsRequest({ topics, timeoutMs: 0 });
  const frame = makeRequest({
    api: 'CreateTopics',
    version: LATEST_VERSIONS.CreateTopics,
    correlationId: 0,
    clientId: '',
    body,
  });
  beginCreation(
    work,
    { requestId: -creation, frame, tag: null, stage: 'reading', results: [], deadlineUs: work.scope.context.nowUs },
    body,
  );
}

function beginCreation(work: AdminWork, pending: PendingAdmin, body: CreateTopicsRequest): void {
  const rejections = precheckTopics(work, body).flatMap((rejection) => rejection ?? []);
  if (rejections.length === body.topics.length) return respond(work, { ...pending, results: rejections });
  callZooKeeper(work, pending, [
    { op: 'getChildren', path: TOPICS_PATH, watch: false },
    { op: 'getChildren', path: DELETIONS_PATH, watch: false },
  ]);
}

function beginCreatePartitions(work: AdminWork, pending: PendingAdmin, body: CreatePartitionsRequest): void {
  const results = precheckCreatePartitions(work, body);
  const operations = createPartitionsReads(body, results);
  if (operations.length === 0) return respond(work, { ...pending, results });
  callZooKeeper(work, { ...pending, results }, operations);
}

function namesOf(frame: PendingAdmin['frame']): readonly string[] {
  const topics = frame.api === 'DeleteTopics' ? topicsToDelete(frame.body) : frame.body.topics;
  return topics.map((topic) => topic.name ?? '');
}

/** Returns the topics of a request in any version. Before version 6, they are in `topicNames`. */
function topicsToDelete({ topics, topicNames }: DeleteTopicsRequest): DeleteTopicsRequest['topics'] {
  return [...topics, ...topicNames.map((name) => ({ name, topicId: ZERO_UUID }))];
}

/**
 * Validates deletions by name or id, rejecting topics that are not in the metadata cache
 * (KafkaApis.handleDeleteTopicsRequest).
 */
function validateDeletions(work: AdminWork, body: DeleteTopicsRequest): TopicResult[] {
  const { facts: params } = work;
  if (body.topics.some(({ name, topicId }) => name !== null && topicId !== ZERO_UUID))
    return body.topics.map(({ name, topicId }) => ({
      ...topicError(name ?? '', 'INVALID_REQUEST', null),
      topicId: uuidToBase64(topicId),
    }));
  return topicsToDelete(body).map(({ name, topicId }) => {
    const known = topicId === ZERO_UUID ? name : params.topicNameOf(topicId);
    if (!params.deletesTopics) return topicError(known ?? '', 'TOPIC_DELETION_DISABLED', null);
    if (known === null && topicId === ZERO_UUID)
      return { ...topicError('', 'TOPIC_AUTHORIZATION_FAILED', null), topicId: uuidToBase64(topicId) };
    if (known === null) return { ...topicError('', 'UNKNOWN_TOPIC_ID', null), topicId: uuidToBase64(topicId) };
    if (!params.knowsTopic(known)) return topicError(known, 'UNKNOWN_TOPIC_OR_PARTITION', null);
    const createOperation: ZkOperation = {
      op: 'create',
      path: deletionPath(known),
      data: '',
      ephemeral: false,
      sequential: false,
    };
    return {
      ...topicError(known, 'NONE', null),
      topicId: topicId === ZERO_UUID ? '' : uuidToBase64(topicId),
      operations: [createOperation],
    };
  });
}

function beginDeletion(work: AdminWork, pending: PendingAdmin): void {
  const operations = pending.results.flatMap((result) => result.operations);
  if (operations.length === 0) return respond(work, pending);
  callZooKeeper(work, pending, operations);
}

function callZooKeeper(work: AdminWork, pending: PendingAdmin, operations: readonly ZkOperation[]): void {
  const tag = `${TOPIC_ADMIN}-${work.state.nextTag}`;
  work.scope.effects.push({ type: 'zk', tag, operations });
  work.state = { nextTag: work.state.nextTag + 1, pending: [...pendingWithout(work, pending), { ...pending, tag }] };
}

function pendingWithout(work: AdminWork, pending: PendingAdmin): readonly PendingAdmin[] {
  return work.state.pending.filter((other) => other.requestId !== pending.requestId);
}

/** Handles the response to one of the topic admin's ZooKeeper calls. */
export function onAdminZkResponse(work: AdminWork, tag: string, results: readonly ZkResult[]): void {
  const pending = work.state.pending.find((one) => one.tag === tag);
  if (pending === undefined) return;
  if (pending.stage === 'reading') onRead(work, pending, results);
  else onWritten(work, pending, results);
}

function onRead(work: AdminWork, pending: PendingAdmin, results: readonly ZkResult[]): void {
  const { frame } = pending;
  if (frame.api === 'DeleteTopics') return;
  const validated =
    frame.api === 'CreateTopics'
      ? validateTopics(work, frame.body, { existing: childrenOf(results[0]), marked: childrenOf(results[1]) })
      : validateCreatePartitions(work, frame.body, pending.results, results);
  const operations = validated.flatMap((result) => result.operations);
  const next: PendingAdmin = { ...pending, stage: 'writing', results: validated };
  if (frame.body.validateOnly)
    return respond(work, { ...next, results: validated.map((result) => ({ ...result, topicId: '' })) });
  if (operations.length === 0) return respond(work, next);
  callZooKeeper(work, next, operations);
}

/**
 * Handles a completed write. The response is delayed until the metadata cache reflects the change
 * (DelayedCreatePartitions).
 */
function onWritten(work: AdminWork, pending: PendingAdmin, results: readonly ZkResult[]): void {
  let at = 0;
  const validated = pending.results.map((result): TopicResult => {
    const own = results.slice(at, at + result.operations.length);
    at += result.operations.length;
    const last = own[own.length - 1];
    if (last === undefined || last.ok) return result;
    // The request also waits for a topic that was already marked for deletion (TopicAlreadyMarkedForDeletionException).
    if (last.error === 'NODEEXISTS' && pending.frame.api === 'DeleteTopics') return result;
    if (last.error === 'NODEEXISTS')
      return topicError(result.name, 'TOPIC_ALREADY_EXISTS', `Topic '${result.name}' already exists.`);
    return topicError(result.name, 'UNKNOWN_SERVER_ERROR', null);
  });
  const waiting: PendingAdmin = { ...pending, tag: null, stage: 'waiting', results: validated };
  if (pending.frame.body.timeoutMs <= 0) return respondAfterTimeout(work, waiting, () => false);
  work.state = { ...work.state, pending: [...pendingWithout(work, pending), waiting] };
  work.scope.effects.push({
    type: 'setTimer',
    owner: TOPIC_ADMIN,
    name: `expire-${pending.requestId}`,
    atUs: pending.deadlineUs,
  });
  completeDelayedAdminRequests(work);
}

/** Responds to the delayed requests that are complete. Call it whenever the metadata cache may have changed. */
export function completeDelayedAdminRequests(work: AdminWork): void {
  for (const pending of work.state.pending) {
    if (pending.stage !== 'waiting') continue;
    if (pending.results.every((result) => result.error !== 'NONE' || isDone(work, pending, result)))
      respond(work, pending);
  }
}

/** Returns whether all partitions of a created topic have leaders, or a deleted topic has left the metadata cache. */
function isDone(work: AdminWork, pending: PendingAdmin, result: TopicResult): boolean {
  if (pending.frame.api === 'DeleteTopics') return !work.facts.knowsTopic(result.name);
  return work.facts.ledPartitionCount(result.name) >= result.partitionCount;
}

/** Handles a request timeout. Unfinished topics get REQUEST_TIMED_OUT, although they may still complete later. */
export function onAdminTimer(work: AdminWork, name: string): void {
  const requestId = Number(name.slice('expire-'.length));
  const pending = work.state.pending.find((one) => one.requestId === requestId && one.stage === 'waiting');
  if (pending === undefined) return;
  respondAfterTimeout(work, pending, (result) => isDone(work, pending, result));
}

function respondAfterTimeout(
  work: AdminWork,
  pending: PendingAdmin,
  isDoneNow: (result: TopicResult) => boolean,
): void {
  const results = pending.results.map((result) =>
    result.error === 'NONE' && !isDoneNow(result)
      ? { ...result, error: 'REQUEST_TIMED_OUT' as const, message: null }
      : result,
  );
  respond(work, { ...pending, results });
}

function respond(work: AdminWork, pending: PendingAdmin): void {
  const { requestId, frame, results } = pending;
  work.state = { ...work.state, pending: pendingWithout(work, pending) };
  if (requestId < 0) {
    work.scope.effects.push({
      type: 'topicsCreated',
      creation: -requestId,
      results: results.map(({ name, error }) => ({ topic: name, error })),
    });
    return;
  }
  if (frame.api === 'CreateTopics') {
    const topics = results.map((result) =>
      createTopicsResponseCreatableTopicResult({
        name: result.name,
        errorCode: errorCode(result.error),
        errorMessage: result.message,
        configs:
          result.error === 'NONE' && result.configs !== undefined
            ? responseConfigs(result.configs, work.facts.brokerConfigs)
            : [],
        numPartitions: result.error === 'NONE' ? result.partitionCount : -1,
        replicationFactor: result.error === 'NONE' ? result.replicationFactor : -1,
        ...idOf(result),
      }),
    );
    work.scope.effects.push({
      type: 'respond',
      requestId,
      api: 'CreateTopics',
      body: createTopicsResponse({ topics }),
    });
    return;
  }
  if (frame.api === 'DeleteTopics') {
    const responses = results.map((result) =>
      deleteTopicsResponseDeletableTopicResult({
        name: result.name === '' ? null : result.name,
        errorCode: errorCode(result.error),
        ...idOf(result),
      }),
    );
    work.scope.effects.push({
      type: 'respond',
      requestId,
      api: 'DeleteTopics',
      body: deleteTopicsResponse({ responses }),
    });
    return;
  }
  const growth = results.map((result) =>
    createPartitionsResponseCreatePartitionsTopicResult({
      name: result.name,
      errorCode: errorCode(result.error),
      errorMessage: result.message,
    }),
  );
  work.scope.effects.push({
    type: 'respond',
    requestId,
    api: 'CreatePartitions',
    body: createPartitionsResponse({ results: growth }),
  });
}

/** Returns the effective configs of a new topic for the response. */
function responseConfigs(
  own: ConfigTexts,
  broker: BrokerConfigSources,
): readonly CreateTopicsResponseCreatableTopicConfigs[] {
  return describeTopicConfigs(own, broker).map(({ name, value, readOnly, source }) =>
    createTopicsResponseCreatableTopicConfigs({ name, value, readOnly, configSource: CONFIG_SOURCES.indexOf(source) }),
  );
}

function idOf(result: TopicResult): { topicId?: string } {
  const topicId = uuidFromBase64(result.topicId);
  return topicId === null ? {} : { topicId };
}
