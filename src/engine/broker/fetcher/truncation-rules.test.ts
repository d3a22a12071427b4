import { describe, expect, test } from 'vitest';
import type { FeatureSwitches, TruncationRule } from '../../protocol/features.ts';
import {
  act,
  bringUp,
  brokerOf,
  elect,
  newTestCluster,
  run,
  takeDown,
  sendControllerState,
  values,
  type TestCluster,
} from '../cluster.test-support.ts';
import { offsets, produce, testPartition, type TestBroker } from '../broker.test-support.ts';

/**
 * These tests replay the scenarios that motivated leader epochs under each historical truncation rule (KIP-101,
 * KIP-279, KIP-320).
 */
const LAG = { 'replica.lag.time.max.ms': '10000' };
const BEFORE_EPOCHS: FeatureSwitches = { truncation: 'highWatermark', fencesLeaderEpochs: false };

function send(cluster: TestCluster, leader: number, value: string, acks = 1): void {
  act(cluster, leader, (broker) => produce(broker, acks, [value]));
}

function logs(cluster: TestCluster, ...ids: readonly number[]): readonly (readonly string[])[] {
  return ids.map((id) => values(brokerOf(cluster, id)));
}

function truncations(broker: TestBroker): readonly unknown[] {
  return broker.traces
    .filter((event) => event.type === 'LogTruncated')
    .map((event) => [event.from, event.to, event.reason]);
}

/**
 * Leader 3 acknowledges m1 and m2 with acks=all. Followers 1 and 2 have both records, but their high watermark covers
 * only m1.
 */
function twoRecordsBehindOneHighWatermark(features: FeatureSwitches): TestCluster {
  const cluster = newTestCluster([1, 2, 3], LAG, { features });
  elect(cluster, 3, [1, 2, 3]);
  run(cluster, 1500);
  send(cluster, 3, 'm1');
  run(cluster, 600);
  send(cluster, 3, 'm2', -1);
  expect(brokerOf(cluster, 3).state.delayedProduce.operations).toEqual([]);
  expect([1, 2, 3].map((id) => offsets(brokerOf(cluster, id)))).toEqual([
    { leo: 2, hw: 1 },
    { leo: 2, hw: 1 },
    { leo: 2, hw: 2 },
  ]);
  return cluster;
}

describe('an acknowledged record and two clean elections (KIP-101, scenario 1)', () => {
  /**
   * Broker 3 dies and broker 1 is elected. Broker 2 learns this first and finds no leader. Broker 1 dies before broker
   * 2 retries, and broker 2 is elected from the ISR.
   */
  function play(features: FeatureSwitches): TestCluster {
    const cluster = twoRecordsBehindOneHighWatermark(features);
    takeDown(cluster, 3);
    elect(cluster, 1, [1, 2], []);
    sendControllerState(cluster, [2]);
    sendControllerState(cluster, [1]);
    return cluster;
  }

  test('loses the record when an in-sync follower truncates to its high watermark and becomes leader', () => {
    const cluster = play(BEFORE_EPOCHS);
    expect(logs(cluster, 1, 2)).toEqual([['m1/0', 'm2/0'], ['m1/0']]);
    expect(truncations(brokerOf(cluster, 2))).toEqual([[2, 1, 'highWatermark']]);
    takeDown(cluster, 1);
    elect(cluster, 2, [2]);
    expect(offsets(brokerOf(cluster, 2))).toEqual({ leo: 1, hw: 1 });
    bringUp(cluster, 1);
    bringUp(cluster, 3);
    elect(cluster, 2, [2]);
    run(cluster, 3000);
    expect(logs(cluster, 1, 2, 3)).toEqual([['m1/0'], ['m1/0'], ['m1/0']]);
    expect(truncations(brokerOf(cluster, 1))).toEqual([[2, 1, 'highWatermark']]);
    // Broker 3 knew that m2 was committed, so it keeps it until the leader reports that offset 2 is out of range.
    expect(truncations(brokerOf(cluster, 3))).toEqual([[2, 1, 'outOfRange']]);
  });

  test.each<TruncationRule>(['epochEnd', 'commonEpoch', 'fetch'])(
    'keeps the record when truncating by epoch (%s)',
    (truncation) => {
      const cluster = play({ truncation });
      expect(logs(cluster, 1, 2)).toEqual([
        ['m1/0', 'm2/0'],
        ['m1/0', 'm2/0'],
      ]);
      takeDown(cluster, 1);
      elect(cluster, 2, [2]);
      run(cluster, 100);
      expect(offsets(brokerOf(cluster, 2))).toEqual({ leo: 2, hw: 2 });
      expect(truncations(brokerOf(cluster, 2))).toEqual([]);
    },
  );
});

describe('two fast unclean elections (KIP-279)', () => {
  /**
   * Broker 1 ends up with a c d e g h in epochs 0 2 2 2 4 4, and broker 2 with a b f in epochs 0 1 3. Then broker 2
   * follows broker 1.
   */
  function play(features: FeatureSwitches): TestCluster {
    const cluster = newTestCluster([1, 2], LAG, { features });
    elect(cluster, 1, [1, 2]);
    run(cluster, 1500);
    send(cluster, 1, 'a');
    run(cluster, 600);
    const alone = (id: number, records: readonly string[]): void => {
      takeDown(cluster, 3 - id);
      bringUp(cluster, id);
      elect(cluster, id, [id]);
      for (const value of records) send(cluster, id, value);
    };
    alone(2, ['b']);
    alone(1, ['c', 'd', 'e']);
    alone(2, ['f']);
    alone(1, ['g', 'h']);
    expect(logs(cluster, 1, 2)).toEqual([
      ['a/0', 'c/2', 'd/2', 'e/2', 'g/4', 'h/4'],
      ['a/0', 'b/1', 'f/3'],
    ]);
    bringUp(cluster, 2);
    elect(cluster, 1, [1]);
    run(cluster, 2000);
    return cluster;
  }

  test.each<FeatureSwitches>([BEFORE_EPOCHS, { truncation: 'epochEnd' }])(
    'leaves the logs diverged with decreasing epochs under %j',
    (features) => {
      const cluster = play(features);
      expect(values(brokerOf(cluster, 2))).toEqual(['a/0', 'b/1', 'f/3', 'e/2', 'g/4', 'h/4']);
      expect(truncations(brokerOf(cluster, 2))).toEqual([]);
    },
  );

  test.each<FeatureSwitches>([{ truncation: 'commonEpoch' }, { fencesLeaderEpochs: false }, {}])(
    'truncates until it reaches a common epoch under %j',
    (features) => {
      const cluster = play(features);
      expect(values(brokerOf(cluster, 2))).toEqual(values(brokerOf(cluster, 1)));
      expect(truncations(brokerOf(cluster, 2))).toEqual([
        [3, 2, 'divergingEpoch'],
        [2, 1, 'divergingEpoch'],
      ]);
      expect(testPartition(brokerOf(cluster, 2)).log.leaderEpochs).toEqual([
        { epoch: 0, startOffset: 0 },
        { epoch: 2, startOffset: 1 },
        { epoch: 4, startOffset: 4 },
      ]);
    },
  );
});

describe('a leader that is unaware of its re-election (KIP-320)', () => {
  /**
   * After m1 is committed, broker 2 becomes leader and writes m2. Broker 1 is then re-elected, is unaware of both
   * elections, and receives a request about epoch 1.
   */
  function play(features: FeatureSwitches): TestCluster {
    const cluster = newTestCluster([1, 2, 3], LAG, { features });
    elect(cluster, 1, [1, 2, 3]);
    run(cluster, 1500);
    send(cluster, 1, 'm1', -1);
    expect([1, 2].map((id) => offsets(brokerOf(cluster, id)).hw)).toEqual([1, 0]);
    elect(cluster, 2, [1, 2, 3], [2, 3]);
    send(cluster, 2, 'm2');
    elect(cluster, 1, [1, 2, 3], [2, 3]);
    run(cluster, 100);
    return cluster;
  }

  test('makes an in-sync follower drop a committed record when there is no fencing', () => {
    expect(truncations(brokerOf(play({ fencesLeaderEpochs: false }), 2))).toEqual([[2, 0, 'highWatermark']]);
  });

  test.each<FeatureSwitches>([{ truncation: 'commonEpoch' }, {}])(
    'rejects the request under %j, so the follower later truncates only the unreplicated record',
    (features) => {
      const cluster = play(features);
      expect(truncations(brokerOf(cluster, 2))).toEqual([]);
      sendControllerState(cluster, [1]);
      run(cluster, 2000);
      expect(truncations(brokerOf(cluster, 2))).toEqual([[2, 1, 'divergingEpoch']]);
      expect(logs(cluster, 1, 2, 3)).toEqual([['m1/0'], ['m1/0'], ['m1/0']]);
    },
  );
});
