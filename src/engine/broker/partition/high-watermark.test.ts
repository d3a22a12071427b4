import { describe, expect, test } from 'vitest';
import { errorCode } from '../../protocol/errors.ts';
import {
  advance,
  consumerFetch,
  fetched,
  followerFetch,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  produceError,
  produceNow,
} from '../broker.test-support.ts';

describe('high watermark of a leader', () => {
  test('advances when the slowest ISR member fetches past a record', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2, 3]);
    followerFetch(leader, 2, 0);
    followerFetch(leader, 3, 0);
    produce(leader, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    followerFetch(leader, 2, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    followerFetch(leader, 3, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 1 });
  });

  test('does not advance on a new leader until every ISR member has fetched', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    followerFetch(leader, 2, 1);
    expect(offsets(leader).hw).toBe(1);
  });

  test('follows the log end immediately when the ISR contains only the leader', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] });
    produce(leader, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 1 });
  });

  test('does not advance below the effective min ISR, regardless of acks', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] }, { 'min.insync.replicas': '2' });
    const id = produce(leader, 1);
    expect(produceError(leader.effects, id)).toBe(0);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
  });

  test('advances below min ISR under the behaviour before 3.7', () => {
    const leader = newTestBroker(1, {}, { features: { holdsBelowMinIsr: false } });
    makeLeader(leader, [1, 2], { isr: [1] }, { 'min.insync.replicas': '2' });
    expect(produceNow(leader, 1)).toBe(0);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 1 });
    expect(produceNow(leader, -1)).toBe(errorCode('NOT_ENOUGH_REPLICAS'));
  });

  test('rejects acks=all before 3.7 when min.insync.replicas exceeds the replica count', () => {
    const leader = newTestBroker(1, {}, { features: { holdsBelowMinIsr: false } });
    makeLeader(leader, [1], { isr: [1] }, { 'min.insync.replicas': '3' });
    expect(produceNow(leader, -1)).toBe(errorCode('NOT_ENOUGH_REPLICAS'));
  });

  test('caps min.insync.replicas at the replica count', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1], { isr: [1] }, { 'min.insync.replicas': '3' });
    produce(leader, -1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 1 });
  });

  test('waits for a caught-up replica outside the ISR so that it can join', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2], { isr: [1] });
    produce(leader, 1);
    followerFetch(leader, 2, 1);
    produce(leader, 1);
    expect(offsets(leader)).toEqual({ leo: 2, hw: 1 });
    advance(leader, 31_000);
    produce(leader, 1);
    // The replica has fallen behind, but the ISR expansion is still pending, so the maximal ISR holds back the high
    // watermark.
    expect(offsets(leader).hw).toBe(1);
  });
});

describe('one round trip, step by step', () => {
  test('a follower learns the high watermark one fetch later', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    // 1: The follower's Fetch(0) is delayed.
    const first = followerFetch(leader, 2, 0);
    expect(fetched(leader.effects, first)).toBeNull();
    // 2: An acks=all append completes the fetch, whose response has high watermark 0.
    const produced = produce(leader, -1);
    expect(fetched(leader.effects, first)).toMatchObject({ error: 0, records: 1, hw: 0 });
    expect(produceError(leader.effects, produced)).toBeNull();
    expect(offsets(leader)).toEqual({ leo: 1, hw: 0 });
    // 4: Fetch(1) advances the high watermark to 1 and acknowledges the producer, and is itself delayed.
    const second = followerFetch(leader, 2, 1);
    expect(offsets(leader)).toEqual({ leo: 1, hw: 1 });
    expect(produceError(leader.effects, produced)).toBe(0);
    expect(fetched(leader.effects, second)).toBeNull();
    // 5: The follower receives high watermark 1 only when the wait expires.
    expect(fetched(advance(leader, 499), second)).toBeNull();
    expect(fetched(advance(leader, 1), second)).toMatchObject({ error: 0, records: 0, hw: 1 });
  });

  test('responds immediately with the previous high watermark when data is available', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produce(leader, 1);
    produce(leader, 1);
    const id = followerFetch(leader, 2, 1);
    expect(fetched(leader.effects, id)).toMatchObject({ records: 1, hw: 0 });
    expect(offsets(leader)).toEqual({ leo: 2, hw: 1 });
  });

  test('completes a delayed consumer fetch when the high watermark advances', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    followerFetch(leader, 2, 0);
    const consumer = consumerFetch(leader, 0);
    produce(leader, 1);
    expect(fetched(leader.effects, consumer)).toBeNull();
    followerFetch(leader, 2, 1);
    expect(fetched(leader.effects, consumer)).toMatchObject({ error: 0, records: 1, hw: 1 });
  });
});
