import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import {
  fetchRequest,
  fetchRequestFetchPartition,
  type FetchRequest,
  type FetchRequestFetchPartition,
} from '../../protocol/generated/fetch-request.ts';
import type { FetchResponse } from '../../protocol/generated/fetch-response.ts';
import { lastCaughtUpMs } from '../partition/follower-replica.ts';
import {
  advance,
  followerFetch,
  leaderRole,
  makeLeader,
  newTestBroker,
  produce,
  request,
  responseTo,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testPartition,
  TOPIC_ID,
  type TestBroker,
} from '../broker.test-support.ts';
import { findSession } from './session-cache.ts';
import { mapValues } from '../../kernel/persistent-map.ts';

interface FetchOptions {
  readonly replicaId?: number;
  readonly sessionId?: number;
  readonly sessionEpoch: number;
  readonly partitions?: readonly Partial<FetchRequestFetchPartition>[];
  readonly forgotten?: readonly number[];
  readonly maxWaitMs?: number;
}

/** Sends a fetch for `orders` and returns its request id. */
function sendFetch(broker: TestBroker, options: FetchOptions): number {
  const { replicaId = -1, sessionId = 0, sessionEpoch, partitions = [], forgotten = [], maxWaitMs = 0 } = options;
  const body: FetchRequest = fetchRequest({
    replicaState: { replicaId, replicaEpoch: replicaId < 0 ? -1 : 100 + replicaId },
    maxWaitMs,
    minBytes: 1,
    maxBytes: 10_485_760,
    sessionId,
    sessionEpoch,
    topics:
      partitions.length === 0
        ? []
        : [
            {
              topic: '',
              topicId: TOPIC_ID,
              partitions: partitions.map((each) =>
                fetchRequestFetchPartition({ partitionMaxBytes: 1_048_576, logStartOffset: 0, ...each }),
              ),
            },
          ],
    forgottenTopicsData: forgotten.length === 0 ? [] : [{ topic: '', topicId: TOPIC_ID, partitions: forgotten }],
  });
  return request(broker, 'Fetch', body, replicaId < 0 ? 'consumer' : `broker-${replicaId}-fetcher-0`);
}

function answered(broker: TestBroker, requestId: number): FetchResponse {
  const body = responseTo(broker.effects, requestId, 'Fetch');
  if (body === null) throw new Error('an answer expected');
  return body;
}

function fetchNow(broker: TestBroker, options: FetchOptions): FetchResponse {
  return answered(broker, sendFetch(broker, options));
}

function partitionsIn(response: FetchResponse): readonly (readonly [number, number, number])[] {
  return response.responses.flatMap((topic) =>
    topic.partitions.map((each) => [each.partitionIndex, each.errorCode, each.records?.length ?? 0] as const),
  );
}

function leaderOf(
  brokerId: number,
  partitions: readonly number[],
  replicas: readonly number[] = [brokerId],
  configs: Readonly<Record<string, string>> = {},
): TestBroker {
  const broker = newTestBroker(brokerId, configs);
  for (const partitionIndex of partitions) {
    sendUpdateMetadata(broker, replicas, { partitionIndex, leader: brokerId, leaderEpoch: 0, isr: replicas, replicas });
    sendLeaderAndIsr(broker, { partitionIndex, leader: brokerId, replicas, leaderEpoch: 0 });
  }
  return broker;
}

describe('fetch sessions', () => {
  test('creates a session for a full fetch with epoch 0 and then returns only changes', () => {
    const broker = leaderOf(1, [0, 1, 2]);
    const full = fetchNow(broker, {
      sessionEpoch: 0,
      partitions: [{ partition: 0 }, { partition: 1 }, { partition: 2 }],
    });
    expect(partitionsIn(full)).toEqual([
      [0, 0, 0],
      [1, 0, 0],
      [2, 0, 0],
    ]);
    expect(full.sessionId).toBeGreaterThan(0);
    const { sessionId } = full;
    expect(fetchNow(broker, { sessionId, sessionEpoch: 1 })).toMatchObject({ sessionId, errorCode: 0, responses: [] });
    produce(broker, 1);
    expect(partitionsIn(fetchNow(broker, { sessionId, sessionEpoch: 2 }))).toEqual([[0, 0, 1]]);
    expect(
      partitionsIn(fetchNow(broker, { sessionId, sessionEpoch: 3, partitions: [{ partition: 0, fetchOffset: 1 }] })),
    ).toEqual([]);
  });

  test('includes a partition without records when its offsets change, on an error and after an error', () => {
    const broker = leaderOf(1, [0], [1, 2]);
    const { sessionId } = fetchNow(broker, {
      replicaId: 2,
      sessionEpoch: 0,
      partitions: [{ partition: 0, currentLeaderEpoch: 0 }],
    });
    produce(broker, 1);
    expect(partitionsIn(fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 1 }))).toEqual([[0, 0, 1]]);
    // This fetch advances the high watermark, but its response has the previous value.
    expect(
      partitionsIn(
        fetchNow(broker, {
          replicaId: 2,
          sessionId,
          sessionEpoch: 2,
          partitions: [{ partition: 0, fetchOffset: 1, currentLeaderEpoch: 0 }],
        }),
      ),
    ).toEqual([]);
    const moved = fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 3 });
    expect(moved.responses[0]?.partitions).toMatchObject([{ highWatermark: 1, errorCode: 0 }]);
    expect(fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 4 }).responses).toEqual([]);
    sendLeaderAndIsr(broker, { leader: 1, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    const fenced = errorCode('FENCED_LEADER_EPOCH');
    expect(partitionsIn(fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 5 }))).toEqual([[0, fenced, 0]]);
    expect(partitionsIn(fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 6 }))).toEqual([[0, fenced, 0]]);
    const again = [{ partition: 0, fetchOffset: 1, currentLeaderEpoch: 1 }];
    expect(partitionsIn(fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 7, partitions: again }))).toEqual([
      [0, 0, 0],
    ]);
  });

  test('adds and forgets partitions and closes the session when none remain', () => {
    const broker = leaderOf(1, [0, 1]);
    const { sessionId } = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }] });
    expect(partitionsIn(fetchNow(broker, { sessionId, sessionEpoch: 1, partitions: [{ partition: 1 }] }))).toEqual([
      [1, 0, 0],
    ]);
    fetchNow(broker, { sessionId, sessionEpoch: 2, forgotten: [0] });
    expect(findSession(broker.state.fetchSessions, sessionId)?.partitions.map((each) => each.key)).toEqual([
      'orders-1',
    ]);
    expect(fetchNow(broker, { sessionId, sessionEpoch: 3, forgotten: [1] })).toMatchObject({
      sessionId: 0,
      errorCode: 0,
      responses: [],
    });
    expect(broker.state.fetchSessions.sessions.size).toBe(0);
  });

  test('moves a partition that returned records to the end of the read order', () => {
    const broker = leaderOf(1, [0, 1]);
    const { sessionId } = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }, { partition: 1 }] });
    produce(broker, 1);
    fetchNow(broker, { sessionId, sessionEpoch: 1 });
    expect(findSession(broker.state.fetchSessions, sessionId)?.partitions.map((each) => each.fetch.partition)).toEqual([
      1, 0,
    ]);
  });

  test('completes a delayed fetch with the changes made while it waited', () => {
    const broker = leaderOf(1, [0, 1]);
    const { sessionId } = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }, { partition: 1 }] });
    const quiet = sendFetch(broker, { sessionId, sessionEpoch: 1, maxWaitMs: 500 });
    expect(broker.state.delayedFetch.operations.map((each) => each.keys)).toEqual([['orders-0', 'orders-1']]);
    expect(responseTo(advance(broker, 500), quiet, 'Fetch')).toMatchObject({ sessionId, responses: [] });
    const waiting = sendFetch(broker, { sessionId, sessionEpoch: 2, maxWaitMs: 500 });
    produce(broker, 1);
    expect(partitionsIn(answered(broker, waiting))).toEqual([[0, 0, 1]]);
  });

  test('resolves an unknown topic id once the broker receives its metadata', () => {
    const broker = newTestBroker(1);
    sendUpdateMetadata(broker, [1]);
    const full = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }] });
    expect(partitionsIn(full)).toEqual([[0, errorCode('UNKNOWN_TOPIC_ID'), 0]]);
    makeLeader(broker, [1]);
    expect(partitionsIn(fetchNow(broker, { sessionId: full.sessionId, sessionEpoch: 1 }))).toEqual([[0, 0, 0]]);
  });
});

describe('fetch session errors', () => {
  test('rejects an unknown session, a wrong epoch and a version without topic ids', () => {
    const broker = leaderOf(1, [0]);
    const { sessionId } = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }] });
    expect(fetchNow(broker, { sessionId: sessionId + 1, sessionEpoch: 1 })).toMatchObject({
      errorCode: errorCode('FETCH_SESSION_ID_NOT_FOUND'),
      sessionId: 0,
    });
    expect(fetchNow(broker, { sessionId, sessionEpoch: 2 })).toMatchObject({
      errorCode: errorCode('INVALID_FETCH_SESSION_EPOCH'),
      sessionId: 0,
      responses: [],
    });
    const requestId = request(broker, 'Fetch', fetchRequest({ sessionId, sessionEpoch: 1 }), 'old', 12);
    expect(answered(broker, requestId).errorCode).toBe(errorCode('FETCH_SESSION_TOPIC_ID_ERROR'));
    // None of these requests advanced the epoch.
    expect(fetchNow(broker, { sessionId, sessionEpoch: 1 }).errorCode).toBe(0);
  });

  test('closes the session named by a full fetch and creates a new one only on request', () => {
    const broker = leaderOf(1, [0]);
    const first = fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }] });
    const second = fetchNow(broker, { sessionId: first.sessionId, sessionEpoch: 0, partitions: [{ partition: 0 }] });
    expect(second.sessionId).not.toBe(first.sessionId);
    expect(broker.state.fetchSessions.sessions.size).toBe(1);
    expect(
      fetchNow(broker, { sessionId: second.sessionId, sessionEpoch: -1, partitions: [{ partition: 0 }] }).sessionId,
    ).toBe(0);
    expect(broker.state.fetchSessions.sessions.size).toBe(0);
  });
});

describe('fetch session cache', () => {
  const ONE_SLOT_A_SHARD = { 'max.incremental.fetch.session.cache.slots': '8' };
  const one = [{ partition: 0 }];

  /** Fills the cache with eight sessions, one in each shard. */
  function full(options: Omit<FetchOptions, 'sessionEpoch'> = { partitions: one }): {
    readonly broker: TestBroker;
    readonly ids: readonly number[];
  } {
    const broker = leaderOf(1, [0, 1], [1, 2], ONE_SLOT_A_SHARD);
    return {
      broker,
      ids: Array.from({ length: 8 }, () => fetchNow(broker, { ...options, sessionEpoch: 0 }).sessionId),
    };
  }

  test('gives a consumer no session when the cache is full', () => {
    const { broker, ids } = full();
    expect(ids.every((id) => id > 0)).toBe(true);
    expect(fetchNow(broker, { sessionEpoch: 0, partitions: one })).toMatchObject({ sessionId: 0, errorCode: 0 });
    expect(broker.state.fetchSessions.sessions.size).toBe(8);
  });

  test("lets a follower evict a consumer's session but not the reverse", () => {
    const { broker, ids } = full();
    const follower = fetchNow(broker, {
      replicaId: 2,
      sessionEpoch: 0,
      partitions: [{ partition: 0, currentLeaderEpoch: 0 }],
    });
    expect(follower.sessionId).toBeGreaterThan(0);
    const left = ids.map((sessionId) => findSession(broker.state.fetchSessions, sessionId)?.privileged);
    expect(left).toEqual([true, false, false, false, false, false, false, false]);
    expect(broker.state.fetchSessions.evictions).toBe(1);
    for (let i = 0; i < 8; i++) fetchNow(broker, { sessionEpoch: 0, partitions: one });
    expect(findSession(broker.state.fetchSessions, follower.sessionId)?.privileged).toBe(true);
  });

  test("closes a follower's abandoned session only after its topics are deleted", () => {
    const broker = leaderOf(1, [0], [1, 2]);
    const open = (replicaId: number) => fetchNow(broker, { replicaId, sessionEpoch: 0, partitions: one }).sessionId;
    const followers = () => mapValues(broker.state.fetchSessions.sessions).filter(({ privileged }) => privileged);
    const consumer = open(-1);
    open(2);
    open(2);
    expect(followers()).toHaveLength(2);
    sendUpdateMetadata(broker, [1, 2], { partitionIndex: 0, leader: -2 });
    open(-1);
    expect(followers()).toEqual([]);
    expect(findSession(broker.state.fetchSessions, consumer)).not.toBeNull();
  });

  test('evicts a session that has been unused for two minutes', () => {
    const { broker } = full();
    advance(broker, 120_000);
    expect(fetchNow(broker, { sessionEpoch: 0, partitions: one }).sessionId).toBe(0);
    advance(broker, 1);
    expect(fetchNow(broker, { sessionEpoch: 0, partitions: one }).sessionId).toBeGreaterThan(0);
  });

  test('evicts a session older than two minutes in favour of a larger one', () => {
    const { broker, ids } = full();
    advance(broker, 120_001);
    ids.forEach((sessionId) => fetchNow(broker, { sessionId, sessionEpoch: 1 }));
    expect(fetchNow(broker, { sessionEpoch: 0, partitions: one }).sessionId).toBe(0);
    expect(
      fetchNow(broker, { sessionEpoch: 0, partitions: [{ partition: 0 }, { partition: 1 }] }).sessionId,
    ).toBeGreaterThan(0);
  });
});

describe('follower fetch times in a session', () => {
  const LAG = { 'replica.lag.time.max.ms': '10000' };

  function inSession(): { readonly broker: TestBroker; readonly sessionId: number } {
    const broker = leaderOf(1, [0], [1, 2], LAG);
    const { sessionId } = fetchNow(broker, {
      replicaId: 2,
      sessionEpoch: 0,
      partitions: [{ partition: 0, currentLeaderEpoch: 0 }],
    });
    return { broker, sessionId };
  }

  test('tracks the last caught-up time on idle fetches without updating the partition', () => {
    const { broker, sessionId } = inSession();
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 1 });
    const before = testPartition(broker);
    advance(broker, 5000);
    const { nowUs } = broker;
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 2 });
    expect(testPartition(broker)).toBe(before);
    advance(broker, 3000);
    const follower = leaderRole(broker).followers[0];
    expect(follower === undefined ? null : lastCaughtUpMs(follower, broker.state.fetchSessions)).toBe(
      1_700_000_000_000 + nowUs / 1000,
    );
  });

  test('waits for the full lag time before removing a follower that stops after an hour of idle fetches', () => {
    const { broker, sessionId } = inSession();
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 1 });
    advance(broker, 3_600_000);
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 2 });
    produce(broker, 1);
    advance(broker, 10_000);
    expect(leaderRole(broker).pendingIsr).toBeNull();
    advance(broker, 5000);
    expect(leaderRole(broker).pendingIsr?.change).toBe('shrink');
  });

  test.each([
    ['closed', { sessionEpoch: -1 }],
    ['left by the partition', { sessionEpoch: 3, forgotten: [0] }],
  ])('preserves the fetch times when a session is %s', (_how, end) => {
    const { broker, sessionId } = inSession();
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 1 });
    advance(broker, 60_000);
    fetchNow(broker, { replicaId: 2, sessionId, sessionEpoch: 2 });
    const atMs = 1_700_000_000_000 + broker.nowUs / 1000;
    advance(broker, 2000);
    fetchNow(broker, { replicaId: 2, sessionId, ...end });
    expect(leaderRole(broker).followers[0]).toMatchObject({
      lastCaughtUpTimeMs: atMs,
      lastFetchTimeMs: atMs,
      fetchSessionId: 0,
    });
  });

  test('computes the same fetch times as full fetches for a random sequence of operations', () => {
    const [withSession, without] = [inSession(), inSession()];
    let epoch = 1;
    let offset = 0;
    let prngState = 12_345;
    const draw = (bound: number): number => (prngState = (Math.imul(prngState, 48_271) >>> 0) % 2_147_483_647) % bound;
    for (let i = 0; i < 400; i++) {
      const [doing, waitMs, step] = [draw(5), draw(4000), draw(3)];
      for (const { broker } of [withSession, without]) {
        advance(broker, waitMs);
        if (doing === 0) produce(broker, 1);
      }
      const end = testPartition(without.broker).log.logEndOffset;
      if (doing > 1) {
        const moved = Math.min(end, offset + step);
        const partitions = moved === offset ? [] : [{ partition: 0, fetchOffset: moved, currentLeaderEpoch: 0 }];
        offset = moved;
        fetchNow(withSession.broker, {
          replicaId: 2,
          sessionId: withSession.sessionId,
          sessionEpoch: epoch++,
          partitions,
        });
        followerFetch(without.broker, 2, offset, {}, 0);
      }
      const [one, other] = [withSession, without].map(({ broker }) => {
        const { followers, pendingIsr } = leaderRole(broker);
        const follower = followers[0];
        const { highWatermark } = testPartition(broker).log;
        return follower === undefined
          ? null
          : [
              lastCaughtUpMs(follower, broker.state.fetchSessions),
              follower.logEndOffset,
              pendingIsr?.change,
              highWatermark,
            ];
      });
      expect(one).toEqual(other);
    }
    expect(offset).toBeGreaterThan(30);
  });
});
