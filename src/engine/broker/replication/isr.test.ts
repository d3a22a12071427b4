import { describe, expect, test } from 'vitest';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  alterPartitionResponse,
  alterPartitionResponsePartitionData,
  alterPartitionResponseTopicData,
  type AlterPartitionResponsePartitionData,
} from '../../protocol/generated/alter-partition-response.ts';
import { apiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import type { RequestFrame, RequestFrameOf } from '../../protocol/wire.ts';
import {
  acceptConnection,
  advance,
  respondTo,
  connects,
  followerFetch,
  leaderRole,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  produceError,
  sentRequests,
  sendLeaderAndIsr,
  sendUpdateMetadata,
  testPartition,
  TOPIC_ID,
  type OpenConnection,
  type TestBroker,
} from '../broker.test-support.ts';

/** Completes the connection to the controller and returns the AlterPartition request sent on it. */
function openToController(broker: TestBroker): { to: OpenConnection; sent: RequestFrameOf<'AlterPartition'> } {
  const to = connects(broker.effects).find((each) => each.owner === 'alter-partition');
  if (to === undefined) throw new Error('a connection to the controller expected');
  const [versions] = sentRequests(acceptConnection(broker, to));
  if (versions === undefined) throw new Error('ApiVersions expected');
  return { to, sent: alterPartitionIn(respondTo(broker, to, versions.frame, 'ApiVersions', apiVersionsResponse())) };
}

function alterPartitionIn(effects: Parameters<typeof sentRequests>[0]): RequestFrameOf<'AlterPartition'> {
  const frame: RequestFrame | undefined = sentRequests(effects)[0]?.frame;
  if (frame?.api !== 'AlterPartition') throw new Error(`AlterPartition expected, got ${frame?.api ?? 'nothing'}`);
  return frame;
}

function confirm(
  broker: TestBroker,
  to: OpenConnection,
  sent: RequestFrame,
  fields: Partial<AlterPartitionResponsePartitionData>,
): void {
  const partition = alterPartitionResponsePartitionData({ leaderId: 1, ...fields });
  respondTo(
    broker,
    to,
    sent,
    'AlterPartition',
    alterPartitionResponse({
      topics: [alterPartitionResponseTopicData({ topicId: TOPIC_ID, partitions: [partition] })],
    }),
  );
}

function reject(broker: TestBroker, to: OpenConnection, sent: RequestFrame, error: ErrorName): void {
  confirm(broker, to, sent, { errorCode: errorCode(error) });
}

function requestedIsr(sent: RequestFrameOf<'AlterPartition'>): readonly number[] {
  return sent.body.topics[0]?.partitions[0]?.newIsrWithEpochs.map((each) => each.brokerId) ?? [];
}

/** Creates a leader whose follower 2 caught up and then stopped fetching while more records arrived. */
function leaderWithStalledFollower(configs: Readonly<Record<string, string>> = {}): TestBroker {
  const leader = newTestBroker(1, { 'replica.lag.time.max.ms': '10000', ...configs });
  makeLeader(leader, [1, 2]);
  followerFetch(leader, 2, 0);
  produce(leader, 1);
  return leader;
}

describe('ISR shrink', () => {
  test('removes a lagging follower after 1 to 1.5 times replica.lag.time.max.ms', () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 10_000);
    expect(leaderRole(leader).pendingIsr).toBeNull();
    advance(leader, 5_000);
    expect(leaderRole(leader).pendingIsr).toMatchObject({ change: 'shrink', replicas: [2], isr: [1] });
    expect(leader.traces.filter((event) => event.type === 'IsrChangeRequested')).toHaveLength(1);
  });

  /**
   * Appends two records per second while the follower fetches from `offsetAt`. Returns the ISR change pending at the
   * end.
   */
  function follow(seconds: number, offsetAt: (second: number, leaderEnd: number) => number): string | undefined {
    const leader = newTestBroker(1, { 'replica.lag.time.max.ms': '10000' });
    makeLeader(leader, [1, 2]);
    followerFetch(leader, 2, 0, {}, 0);
    for (let second = 0; second < seconds; second++) {
      produce(leader, 1);
      produce(leader, 1);
      advance(leader, 1000);
      followerFetch(leader, 2, offsetAt(second, offsets(leader).leo), {}, 0);
    }
    return leaderRole(leader).pendingIsr?.change;
  }

  test('removes a follower that keeps fetching but falls behind', () => {
    expect(follow(9, (second) => second + 1)).toBeUndefined();
    expect(follow(16, (second) => second + 1)).toBe('shrink');
  });

  test('keeps a follower that always reaches the log end of its previous fetch', () => {
    expect(follow(60, (_, leaderEnd) => leaderEnd - 2)).toBeUndefined();
    expect(follow(60, (_, leaderEnd) => Math.max(0, leaderEnd - 3))).toBe('shrink');
  });

  test('never removes an idle follower that has all records', () => {
    const leader = newTestBroker(1, { 'replica.lag.time.max.ms': '10000' });
    makeLeader(leader, [1, 2]);
    followerFetch(leader, 2, 0);
    advance(leader, 120_000);
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1, 2], pendingIsr: null });
  });

  test('advances the high watermark and completes acks=all only after the shrink is confirmed', () => {
    const leader = leaderWithStalledFollower();
    const parked = produce(leader, -1);
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    expect(requestedIsr(sent)).toEqual([1]);
    expect(offsets(leader)).toEqual({ leo: 2, hw: 0 });
    confirm(leader, to, sent, { isr: [1], leaderEpoch: 0, partitionEpoch: 1 });
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1], pendingIsr: null });
    expect(offsets(leader)).toEqual({ leo: 2, hw: 2 });
    expect(produceError(leader.effects, parked)).toBe(0);
    expect(leader.traces.find((event) => event.type === 'IsrShrunk')).toMatchObject({
      isr: [1],
      removed: [2],
      partitionEpoch: 1,
    });
  });

  test('times out acks=all but keeps the record when the ISR shrinks below min.insync.replicas', () => {
    const leader = newTestBroker(1, { 'replica.lag.time.max.ms': '10000' });
    makeLeader(leader, [1, 2], {}, { 'min.insync.replicas': '2' });
    followerFetch(leader, 2, 0);
    const parked = produce(leader, -1, ['m'], 20_000);
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    confirm(leader, to, sent, { isr: [1], leaderEpoch: 0, partitionEpoch: 1 });
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    expect(produceError(leader.effects, parked)).toBeNull();
    const late = advance(leader, 6_000);
    expect(produceError(late, parked)).toBe(errorCode('REQUEST_TIMED_OUT'));
    expect(offsets(leader).leo).toBe(1);
  });
});

describe('ISR expansion', () => {
  function leaderAlone(): TestBroker {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3], { isr: [1] });
    produce(leader, 1);
    return leader;
  }

  test('appends a replica that has reached the high watermark and the epoch start', () => {
    const leader = leaderAlone();
    followerFetch(leader, 3, 1);
    const { to, sent } = openToController(leader);
    expect(requestedIsr(sent)).toEqual([1, 3]);
    confirm(leader, to, sent, { isr: [1, 3], leaderEpoch: 0, partitionEpoch: 1 });
    followerFetch(leader, 2, 1);
    const next = alterPartitionIn(leader.effects);
    expect(requestedIsr(next)).toEqual([1, 3, 2]);
  });

  test("uses Scala's set order from five members on, even after shrinking", () => {
    const leader = newTestBroker(0, { 'replica.lag.time.max.ms': '10000' });
    const replicas = [0, 1, 2, 3, 4, 5];
    makeLeader(leader, replicas, { isr: [0, 1, 2, 3, 4] });
    followerFetch(leader, 5, 0);
    const { to, sent } = openToController(leader);
    expect(requestedIsr(sent)).toEqual([0, 5, 1, 2, 3, 4]);
    confirm(leader, to, sent, { isr: requestedIsr(sent), leaderEpoch: 0, partitionEpoch: 1 });
    for (const follower of [1, 3, 4]) followerFetch(leader, follower, 0, {}, 0);
    produce(leader, 1);
    for (const follower of [1, 3, 4]) followerFetch(leader, follower, 1, {}, 0);
    expect(requestedIsr(alterPartitionIn(advance(leader, 15_000)))).toEqual([0, 1, 3, 4]);
  });

  test('does not add a replica below the high watermark', () => {
    const leader = leaderAlone();
    followerFetch(leader, 2, 0);
    expect(leaderRole(leader).pendingIsr).toBeNull();
  });

  test('does not add a replica below the epoch start offset even if it has reached the high watermark', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3], { isr: [1, 2] });
    produce(leader, 1);
    produce(leader, 1);
    // The broker is re-elected in epoch 1, which starts at offset 2 while the high watermark is still 0.
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2, 3], isr: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    followerFetch(leader, 3, 1);
    expect(leaderRole(leader)).toMatchObject({ epochStartOffset: 2, pendingIsr: null });
    followerFetch(leader, 3, 2);
    expect(leaderRole(leader).pendingIsr).toMatchObject({ change: 'expand', replicas: [3] });
  });

  test('adds a replica below the epoch start offset under the behaviour before KIP-320', () => {
    const leader = newTestBroker(1, {}, { features: { fencesLeaderEpochs: false } });
    makeLeader(leader, [1, 2, 3], { isr: [1, 2] });
    produce(leader, 1);
    produce(leader, 1);
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2, 3], isr: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    followerFetch(leader, 3, 1);
    expect(leaderRole(leader).pendingIsr).toMatchObject({ change: 'expand', replicas: [3] });
  });

  test('does not add a replica whose broker is not alive', () => {
    const leader = leaderAlone();
    sendUpdateMetadata(leader, [1, 3]);
    followerFetch(leader, 2, 1);
    expect(leaderRole(leader).pendingIsr).toBeNull();
  });

  test('holds the high watermark for a joining replica as soon as the change is requested', () => {
    const leader = leaderAlone();
    followerFetch(leader, 2, 1);
    produce(leader, 1);
    advance(leader, 60_000);
    expect(offsets(leader)).toEqual({ leo: 2, hw: 1 });
  });
});

describe('AlterPartition', () => {
  test('sends one request at a time and defers later changes', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3], { isr: [1] });
    produce(leader, 1);
    followerFetch(leader, 2, 1);
    const { to, sent } = openToController(leader);
    followerFetch(leader, 3, 1);
    expect(sentRequests(leader.effects)).toEqual([]);
    confirm(leader, to, sent, { isr: [1, 2], leaderEpoch: 0, partitionEpoch: 1 });
    // The next fetch of the third replica triggers its expansion again.
    followerFetch(leader, 3, 1);
    expect(requestedIsr(alterPartitionIn(leader.effects))).toEqual([1, 2, 3]);
  });

  test('retries a top-level error after 50 ms', () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    respondTo(
      leader,
      to,
      sent,
      'AlterPartition',
      alterPartitionResponse({ errorCode: errorCode('STALE_BROKER_EPOCH') }),
    );
    expect(sentRequests(advance(leader, 49))).toEqual([]);
    expect(requestedIsr(alterPartitionIn(advance(leader, 1)))).toEqual([1]);
  });

  test('resends the request to the current controller after NOT_CONTROLLER or a lost connection', () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    respondTo(leader, to, sent, 'AlterPartition', alterPartitionResponse({ errorCode: errorCode('NOT_CONTROLLER') }));
    const again = advance(leader, 100);
    expect(connects(again)).toMatchObject([{ owner: 'alter-partition', host: 'b1' }]);
    expect(leaderRole(leader).pendingIsr).not.toBeNull();
  });

  test("treats a partition's NOT_CONTROLLER as an error of the entire request", () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    reject(leader, to, sent, 'NOT_CONTROLLER');
    expect(
      leader.effects.filter((effect) => effect.type === 'trace' && effect.event.type === 'IsrChangeRefused'),
    ).toEqual([]);
    expect(connects(advance(leader, 100))).toMatchObject([{ owner: 'alter-partition', host: 'b1' }]);
  });

  test('reverts to the committed ISR on INELIGIBLE_REPLICA', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] });
    followerFetch(leader, 2, 0);
    const { to, sent } = openToController(leader);
    reject(leader, to, sent, 'INELIGIBLE_REPLICA');
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1], pendingIsr: null });
    expect(leader.traces.find((event) => event.type === 'IsrChangeRefused')).toMatchObject({
      error: 'INELIGIBLE_REPLICA',
    });
  });

  test.each<ErrorName>([
    'FENCED_LEADER_EPOCH',
    'INVALID_UPDATE_VERSION',
    'INVALID_REQUEST',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ])('keeps the change pending on %s until the next LeaderAndIsr', (error) => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    reject(leader, to, sent, error);
    expect(leaderRole(leader).pendingIsr).not.toBeNull();
    expect(sentRequests(leader.effects)).toEqual([]);
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2], isr: [1], leaderEpoch: 1, partitionEpoch: 3 });
    expect(leaderRole(leader)).toMatchObject({ committedIsr: [1], pendingIsr: null });
  });

  test('retries any other partition error', () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    reject(leader, to, sent, 'UNKNOWN_SERVER_ERROR');
    expect(requestedIsr(alterPartitionIn(leader.effects))).toEqual([1]);
  });

  test('ignores a response for an earlier epoch', () => {
    const leader = leaderWithStalledFollower();
    advance(leader, 15_000);
    const { to, sent } = openToController(leader);
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2], isr: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    confirm(leader, to, sent, { isr: [1], leaderEpoch: 0, partitionEpoch: 1 });
    expect(leaderRole(leader).committedIsr).toEqual([1, 2]);
    expect(testPartition(leader)).toMatchObject({ leaderEpoch: 1, partitionEpoch: 1 });
  });

  test('checks the metadata cache every 100 ms while no controller is known', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] });
    leader.state = { ...leader.state, metadata: { ...leader.state.metadata, controllerId: -1 } };
    followerFetch(leader, 2, 0);
    expect(connects(leader.effects)).toEqual([]);
    leader.state = { ...leader.state, metadata: { ...leader.state.metadata, controllerId: 2 } };
    expect(connects(advance(leader, 100))).toMatchObject([{ owner: 'alter-partition', host: 'b2' }]);
  });
});

describe('stale partition states', () => {
  test.each([1, 2])('ignores a state with leader %i whose partition epoch is older', (leader) => {
    const broker = newTestBroker(1);
    makeLeader(broker, [1, 2], { partitionEpoch: 5 });
    sendLeaderAndIsr(broker, { leader, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 4 });
    expect(testPartition(broker)).toMatchObject({ leaderEpoch: 0, partitionEpoch: 5, role: { kind: 'leader' } });
  });

  test.each([
    { leaderEpoch: 1, partitionEpoch: 6 },
    { leaderEpoch: 0, partitionEpoch: 4 },
  ])('ignores a confirmation with %o', (epochs) => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1], partitionEpoch: 5 });
    followerFetch(leader, 2, 0);
    const { to, sent } = openToController(leader);
    confirm(leader, to, sent, { isr: [1, 2], ...epochs });
    expect(leaderRole(leader).committedIsr).toEqual([1]);
  });
});
