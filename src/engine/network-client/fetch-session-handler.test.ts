import { describe, expect, test } from 'vitest';
import { errorCode } from '../protocol/errors.ts';
import { fetchRequestFetchPartition } from '../protocol/generated/fetch-request.ts';
import { fetchResponse, fetchResponsePartitionData } from '../protocol/generated/fetch-response.ts';
import {
  buildFetch,
  NEW_FETCH_SESSION,
  onSessionResponse,
  renewSession,
  type FetchSessionHandler,
  type SessionPartition,
} from './fetch-session-handler.ts';

const ID = { orders: 'a'.repeat(32), payments: 'b'.repeat(32) };

function ask(
  topic: keyof typeof ID,
  partition: number,
  fetchOffset = 0,
  topicId: string = ID[topic],
): SessionPartition {
  return {
    key: `${topic}-${partition}`,
    topic,
    topicId,
    fetch: fetchRequestFetchPartition({ partition, fetchOffset }),
  };
}

/** Summarizes a request, with `orders-0@5` for a fetched partition and `-orders-0` for a forgotten one. */
function named(built: ReturnType<typeof buildFetch>): {
  readonly handler: FetchSessionHandler;
  readonly names: readonly string[];
  readonly epoch: number;
} {
  if (built === null) throw new Error('a request expected');
  const { topics, forgottenTopicsData, sessionEpoch } = built.fields;
  const requested = topics.flatMap((topic) =>
    topic.partitions.map((each) => `${topic.topic}-${each.partition}@${each.fetchOffset}`),
  );
  const forgotten = forgottenTopicsData.flatMap((topic) =>
    topic.partitions.map((partition) => `-${topic.topic}-${partition}`),
  );
  return { handler: built.handler, names: [...requested, ...forgotten], epoch: sessionEpoch };
}

function answerTo(
  handler: FetchSessionHandler,
  sessionId: number,
  errorName: Parameters<typeof errorCode>[0] = 'NONE',
) {
  const all = handler.partitions.map((each) => ({
    topic: '',
    topicId: each.topicId,
    partitions: [fetchResponsePartitionData()],
  }));
  const isFull = handler.epoch === 0;
  return onSessionResponse(
    handler,
    fetchResponse({ errorCode: errorCode(errorName), sessionId, responses: isFull && errorName === 'NONE' ? all : [] }),
  );
}

/** Returns a session for these partitions after its first response. */
function established(partitions: readonly SessionPartition[]): FetchSessionHandler {
  return answerTo(named(buildFetch(NEW_FETCH_SESSION, partitions)).handler, 77).handler;
}

describe('requests', () => {
  test('sends a full fetch first and then empty incremental ones while nothing changes', () => {
    const wanted = [ask('orders', 0), ask('orders', 1), ask('payments', 0)];
    const full = named(buildFetch(NEW_FETCH_SESSION, wanted));
    expect([full.names, full.epoch]).toEqual([['orders-0@0', 'orders-1@0', 'payments-0@0'], 0]);
    const next = named(buildFetch(answerTo(full.handler, 77).handler, wanted));
    expect([next.names, next.epoch, next.handler.sessionId]).toEqual([[], 1, 77]);
  });

  test('lists new partitions, then changed ones in session order, then forgotten ones', () => {
    const session = established([ask('orders', 0), ask('orders', 1), ask('payments', 0), ask('payments', 1)]);
    const next = named(
      buildFetch(session, [ask('payments', 1, 9), ask('orders', 2), ask('payments', 0), ask('orders', 0, 5)]),
    );
    expect(next.names).toEqual(['orders-2@0', 'orders-0@5', 'payments-1@9', '-orders-1']);
    expect(next.handler.partitions.map((each) => each.key)).toEqual([
      'orders-0',
      'payments-0',
      'payments-1',
      'orders-2',
    ]);
  });

  test('sends no partitions if only their order changed', () => {
    const session = established([ask('orders', 0), ask('orders', 1)]);
    expect(named(buildFetch(session, [ask('orders', 1), ask('orders', 0)])).names).toEqual([]);
  });

  test('forgets a recreated topic under its old id', () => {
    const session = established([ask('orders', 0, 7)]);
    const next = buildFetch(session, [ask('orders', 0, 0, 'c'.repeat(32))]);
    expect(next?.fields.topics[0]?.topicId).toBe('c'.repeat(32));
    expect(next?.fields.forgottenTopicsData).toEqual([{ topic: 'orders', topicId: ID.orders, partitions: [0] }]);
  });

  test('forgets the last partitions and then builds no request', () => {
    const last = named(buildFetch(established([ask('orders', 0)]), []));
    expect(last.names).toEqual(['-orders-0']);
    expect(buildFetch(answerTo(last.handler, 0).handler, [])).toBeNull();
    expect(buildFetch(NEW_FETCH_SESSION, [])).toBeNull();
  });
});

describe('responses', () => {
  const session = established([ask('orders', 0)]);

  test('advances the epoch with each response, wrapping from MAX_INT to 1', () => {
    expect(answerTo(session, 77)).toMatchObject({ usable: true, handler: { sessionId: 77, epoch: 2 } });
    expect(answerTo({ ...session, epoch: 2_147_483_647 }, 77)).toMatchObject({ handler: { epoch: 1 } });
  });

  test('keeps sending full fetches to a node that creates no session', () => {
    expect(answerTo(named(buildFetch(NEW_FETCH_SESSION, [ask('orders', 0)])).handler, 0)).toMatchObject({
      usable: true,
      handler: { sessionId: 0, epoch: 0 },
    });
  });

  test('starts a new session if it is not found, and closes it first after any other error', () => {
    expect(answerTo(session, 0, 'FETCH_SESSION_ID_NOT_FOUND')).toMatchObject({
      usable: false,
      handler: { sessionId: 0, epoch: 0 },
    });
    expect(answerTo(session, 0, 'INVALID_FETCH_SESSION_EPOCH')).toMatchObject({
      usable: false,
      handler: { sessionId: 77, epoch: 0 },
    });
    expect(renewSession(session)).toMatchObject({ sessionId: 77, epoch: 0 });
  });

  test('discards a throttled full response that has no partitions', () => {
    const full = named(buildFetch(NEW_FETCH_SESSION, [ask('orders', 0)])).handler;
    expect(onSessionResponse(full, fetchResponse({ sessionId: 0, throttleTimeMs: 100 }))).toMatchObject({
      usable: false,
      handler: { epoch: 0 },
    });
  });
});
