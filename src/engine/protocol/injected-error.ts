import type { Uuid } from '../kernel/units.ts';
import { usesTopicIds } from './api-versions.ts';
import { errorEffect } from './error-effects.ts';
import { errorResponseTo } from './error-responses.ts';
import { errorCode, type ErrorName } from './errors.ts';
import type { ApiName, ResponseBodies } from './generated/apis.ts';
import { endTxnResponse } from './generated/end-txn-response.ts';
import type { RequestFrame } from './wire.ts';

type Response = ResponseBodies[ApiName];
type TopicWrite = Extract<RequestFrame, { api: 'Produce' | 'OffsetCommit' | 'TxnOffsetCommit' }>;

interface Topic {
  readonly name: string;
  readonly topicId: Uuid;
}

/** Returns the topics of a request that an injected error can fail separately. */
export function failableTopics(request: RequestFrame): readonly Topic[] {
  if (!isTopicWrite(request)) return [];
  return request.api === 'Produce' ? request.body.topicData : request.body.topics;
}

/** Returns the request that the server handles in spite of an injected error, or null if it handles nothing. */
export function handledPart(request: RequestFrame, error: ErrorName): RequestFrame | null {
  const effect = errorEffect(request.api, error);
  if (effect === 'rejectsRequest') return null;
  if (request.api === 'EndTxn') return { ...request, body: { ...request.body, committed: false } };
  if (effect !== 'rejectsTopic' || !isTopicWrite(request)) return request;
  const rest = withTopics(request, (topic) => !isTarget(request, topic));
  return failableTopics(rest).length === 0 ? null : rest;
}

/**
 * Adds an injected error to the response to the `handledPart` of a request. An error of the server's own stays, because
 * the injected one would claim a write that has not happened.
 */
export function withInjectedError(request: RequestFrame, error: ErrorName, handled: Response): Response {
  const fail = <Result extends { readonly errorCode: number }>(result: Result): Result =>
    result.errorCode === 0 ? { ...result, errorCode: errorCode(error) } : result;
  // The casts are safe because a response has the body for its request's API.
  if (!isTopicWrite(request)) return endTxnResponse({ errorCode: fail(handled as ResponseBodies['EndTxn']).errorCode });
  const rejected =
    errorEffect(request.api, error) === 'rejectsTopic'
      ? errorResponseTo<ApiName>(
          withTopics(request, (topic) => isTarget(request, topic)),
          error,
        )
      : null;
  if (request.api === 'Produce') {
    const body = handled as ResponseBodies['Produce'];
    const responses = body.responses.map((topic) =>
      isTarget(request, topic) ? { ...topic, partitionResponses: topic.partitionResponses.map(fail) } : topic,
    );
    return { ...body, responses: [...responses, ...((rejected as typeof body | null)?.responses ?? [])] };
  }
  const body = handled as ResponseBodies['OffsetCommit'];
  const topics =
    rejected === null
      ? body.topics.map((topic) => ({ ...topic, partitions: topic.partitions.map(fail) }))
      : [...(rejected as typeof body).topics, ...body.topics];
  return { ...body, topics };
}

function isTopicWrite(request: RequestFrame): request is TopicWrite {
  return request.api === 'Produce' || request.api === 'OffsetCommit' || request.api === 'TxnOffsetCommit';
}

function isTarget(request: TopicWrite, topic: Topic): boolean {
  const target = failableTopics(request)[request.injectedTopicIndex ?? -1];
  if (target === undefined) return true;
  return usesTopicIds(request) ? topic.topicId === target.topicId : topic.name === target.name;
}

function withTopics(request: TopicWrite, isIncluded: (topic: Topic) => boolean): TopicWrite {
  const field = request.api === 'Produce' ? 'topicData' : 'topics';
  return { ...request, body: { ...request.body, [field]: failableTopics(request).filter(isIncluded) } } as TopicWrite;
}
