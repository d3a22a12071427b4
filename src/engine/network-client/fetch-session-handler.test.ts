import { describe, expect, test } from 'vitest';
import { errorCode } from '../protocol/errors.ts';
import { fetchRequestFetchPartition } from '../protocol/generated/fetch-request.ts';
import { fetchResponse, fetchResponsePartitionData } from '../protocol/generated/fetch-response.ts';
import {
  buildFetch,
  NEW_FETCH_SESSION,
  onSessionAnswer,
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

/** What a request names: `orders-0@5` for partitions, `-orders-0` for forgotten ones. */
function named(built: ReturnType<typeof buildFetch>): {
  readonly handler: FetchSessionHandler;
  readonly names: readonly string[];
  readonly epoch: number;
} {
  if (built === null) throw new Error('a request expected');
  const { topics, forgottenTopicsData, sessionEpoch } = built.fields;
  const asked = topics.flatMap((topic) =>
    topic.partitions.map((each) => `${topic.topic}-${each.partition}@${each.fetchOffset}`),
  );
  const forgotten = forgottenTopicsData.flatMap((topic) =>
    topic.partitions.map((partition) => `-${topic.topic}-${partition}`),
  );
  return { handler: built.handler, names: [...asked, ...forgotten], epoch: sessionEpoch };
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
  return onSessionAnswer(
    handler,
    fetchResponse({ errorCode: errorCode(errorName), sessionId, responses: isFull && errorName === 'NONE' ? all : [] }),
  );
}

/** A session of these partitions, one answer old. */
function established(partitions: readonly SessionPartition[]): FetchSessionHandler {
  return answerTo(named(buildFetch(NEW_FETCH_SESSION, partitions)).handler, 77).handler;
}

describe('requests', () => {
  test('the first one is full, the next names nothing as long as nothing changes', () => {
    const wanted = [ask('orders', 0), ask('orders', 1), ask('payments', 0)];
    const full = named(buildFetch(NEW_FETCH_SESSION, wanted));
    expect([full.names, full.epoch]).toEqual([['orders-0@0', 'orders-1@0', 'payments-0@0'], 0]);
    const next = named(buildFetch(answerTo(full.handler, 77).handler, wanted));
    expect([next.names, next.epoch, next.handler.sessionId]).toEqual([[], 1, 77]);
  });

  test('new partitions come first, altered ones in the order of the session, and what is not wanted is forgotten', () => {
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

  test('another order alone is no news', () => {
    const session = established([ask('orders', 0), ask('orders', 1)]);
    expect(named(buildFetch(session, [ask('orders', 1), ask('orders', 0)])).names).toEqual([]);
  });

  test('a topic that was deleted and made again is forgotten under its old id', () => {
    const session = established([ask('orders', 0, 7)]);
    const next = buildFetch(session, [ask('orders', 0, 0, 'c'.repeat(32))]);
    expect(next?.fields.topics[0]?.topicId).toBe('c'.repeat(32));
    expect(next?.fields.forgottenTopicsData).toEqual([{ topic: 'orders', topicId: ID.orders, partitions: [0] }]);
  });

  test('with nothing left the last partitions are forgotten, and then there is nothing to ask', () => {
    const last = named(buildFetch(established([ask('orders', 0)]), []));
    expect(last.names).toEqual(['-orders-0']);
    expect(buildFetch(answerTo(last.handler, 0).handler, [])).toBeNull();
    expect(buildFetch(NEW_FETCH_SESSION, [])).toBeNull();
  });
});

describe('answers', () => {
  const session = established([ask('orders', 0)]);

  test('each answer takes the session one epoch on, around the greatest int to 1', () => {
    expect(answerTo(session, 77)).toMatchObject({ usable: true, handler: { sessionId: 77, epoch: 2 } });
    expect(answerTo({ ...session, epoch: 2_147_483_647 }, 77)).toMatchObject({ handler: { epoch: 1 } });
  });

  test('a node that keeps no session is asked for everything each time', () => {
    expect(answerTo(named(buildFetch(NEW_FETCH_SESSION, [ask('orders', 0)])).handler, 0)).toMatchObject({
      usable: true,
      handler: { sessionId: 0, epoch: 0 },
    });
  });

  test('a lost session begins anew; any other error closes it first', () => {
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

  test('a full answer without its partitions, as a throttling node gives it, is not used', () => {
    const full = named(buildFetch(NEW_FETCH_SESSION, [ask('orders', 0)])).handler;
    expect(onSessionAnswer(full, fetchResponse({ sessionId: 0, throttleTimeMs: 100 }))).toMatchObject({
      usable: false,
      handler: { epoch: 0 },
    });
  });
});
