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
  tellState,
  values,
  type TestCluster,
} from '../test-cluster.ts';
import { offsets, produce, thePartition, type TestBroker } from '../test-support.ts';

/** The lessons that gave Kafka its leader epochs, played offset by offset under the rules of their times (KIP-101, KIP-279, KIP-320). */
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

/** m1 and m2 are acknowledged with acks=all by leader 3; followers 1 and 2 have both, and know of m1 only that it is committed. */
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
  /** 3 dies and 1 is elected; 2 hears of it first and finds no leader; 1 dies before 2 asks again; 2 is elected out of the ISR. */
  function play(features: FeatureSwitches): TestCluster {
    const cluster = twoRecordsBehindOneHighWatermark(features);
    takeDown(cluster, 3);
    elect(cluster, 1, [1, 2], []);
    tellState(cluster, [2]);
    tellState(cluster, [1]);
    return cluster;
  }

  test('cut to its high watermark, the follower in the ISR has lost it, and so has the cluster when it leads', () => {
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
    // 3 knew that m2 was committed: it keeps it, and is told that the leader has no offset 2.
    expect(truncations(brokerOf(cluster, 3))).toEqual([[2, 1, 'outOfRange']]);
  });

  test.each<TruncationRule>(['epochEnd', 'commonEpoch', 'fetch'])(
    'by epochs (%s) it keeps the record, and leads with it',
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
  /** 1 ends with a c d e g h in epochs 0 2 2 2 4 4, 2 with a b f in epochs 0 1 3; then 2 follows 1. */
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
    'with %j their logs differ for good, and epochs go back',
    (features) => {
      const cluster = play(features);
      expect(values(brokerOf(cluster, 2))).toEqual(['a/0', 'b/1', 'f/3', 'e/2', 'g/4', 'h/4']);
      expect(truncations(brokerOf(cluster, 2))).toEqual([]);
    },
  );

  test.each<FeatureSwitches>([{ truncation: 'commonEpoch' }, { fencesLeaderEpochs: false }, {}])(
    'with %j they compare until both know the epoch',
    (features) => {
      const cluster = play(features);
      expect(values(brokerOf(cluster, 2))).toEqual(values(brokerOf(cluster, 1)));
      expect(truncations(brokerOf(cluster, 2))).toEqual([
        [3, 2, 'divergingEpoch'],
        [2, 1, 'divergingEpoch'],
      ]);
      expect(thePartition(brokerOf(cluster, 2)).log.leaderEpochs).toEqual([
        { epoch: 0, startOffset: 0 },
        { epoch: 2, startOffset: 1 },
        { epoch: 4, startOffset: 4 },
      ]);
    },
  );
});

describe('a leader that has not heard that it leads again (KIP-320)', () => {
  /** m1 is committed; 2 leads for a while and writes m2; then 1 is to lead again, knows of neither election, and is asked about epoch 1. */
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

  test('without fencing its answer counts: a follower in the ISR drops a committed record', () => {
    expect(truncations(brokerOf(play({ fencesLeaderEpochs: false }), 2))).toEqual([[2, 0, 'highWatermark']]);
  });

  test.each<FeatureSwitches>([{ truncation: 'commonEpoch' }, {}])(
    'with %j it refuses, and the follower cuts what nobody has when it knows',
    (features) => {
      const cluster = play(features);
      expect(truncations(brokerOf(cluster, 2))).toEqual([]);
      tellState(cluster, [1]);
      run(cluster, 2000);
      expect(truncations(brokerOf(cluster, 2))).toEqual([[2, 1, 'divergingEpoch']]);
      expect(logs(cluster, 1, 2, 3)).toEqual([['m1/0'], ['m1/0'], ['m1/0']]);
    },
  );
});
