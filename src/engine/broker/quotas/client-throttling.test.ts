import { describe, expect, test } from 'vitest';
import type { ClientQuota } from '../../metadata/client-quotas.ts';
import { applyDelta } from '../apply-delta.ts';
import {
  advance,
  consumerFetch,
  EPOCH_MS,
  fetched,
  followerFetch,
  makeLeader,
  newTestBroker,
  offsets,
  produce,
  responseTo,
  runInStep,
  type TestBroker,
} from '../broker.test-support.ts';
import { quotaUsages } from './client-throttling.ts';

/** A Produce request with this value has 4,000 bytes. */
const VALUE = 'x'.repeat(3886);

function leaderWith(quotas: Record<string, ClientQuota>, configs: Record<string, string> = {}): TestBroker {
  const leader = newTestBroker(1, configs);
  makeLeader(leader, [1]);
  setQuotas(leader, quotas);
  return leader;
}

function setQuotas(broker: TestBroker, quotas: Record<string, ClientQuota>): void {
  const clientQuotas = Object.entries(quotas).map(([clientId, quota]) => ({ clientId, quota }));
  runInStep(broker, (state, scope) => applyDelta(state, { clientQuotas }, scope).state);
}

function produceThrottleMs(broker: TestBroker): number | undefined {
  const id = produce(broker, 1, [VALUE]);
  return responseTo(broker.effects, id, 'Produce')?.throttleTimeMs;
}

function usageOf(broker: TestBroker, kind: 'produce' | 'fetch') {
  return quotaUsages(broker.state, kind, EPOCH_MS + broker.nowUs / 1000)[0];
}

describe('a produce quota', () => {
  test('allows ten seconds of traffic at once, and then throttles for as long as the excess takes', () => {
    const leader = leaderWith({ producer: { produce: 1000 } });
    expect([1, 2, 3, 4].map(() => produceThrottleMs(leader))).toEqual([0, 0, 2000, 6000]);
    expect(leader.effects).toContainEqual(expect.objectContaining({ type: 'throttle', throttleTimeMs: 6000 }));
    expect(offsets(leader).leo).toBe(4);
    expect(usageOf(leader, 'produce')).toEqual({
      clientId: 'producer',
      quotaBytesPerSecond: 1000,
      bytesPerSecond: 1600,
      throttleTimeMs: 8000,
      throttledCount: 2,
    });
  });

  test('is measured over the configured windows, and old samples expire', () => {
    const configs = { 'quota.window.num': '2', 'quota.window.size.seconds': '3' };
    const leader = leaderWith({ producer: { produce: 1000 } }, configs);
    expect(produceThrottleMs(leader)).toBe(1000);
    advance(leader, 6000);
    expect(usageOf(leader, 'produce')?.bytesPerSecond).toBe(0);
  });

  test('of a client id takes precedence over the default, which applies once it is removed', () => {
    const leader = leaderWith({ producer: { produce: 1000 }, '': { produce: 100 } });
    expect(produceThrottleMs(leader)).toBe(0);
    setQuotas(leader, { producer: {} });
    expect(produceThrottleMs(leader)).toBe(70_000);
  });

  test('measures nothing while only fetches have quotas', () => {
    const leader = leaderWith({ '': { fetch: 1 } });
    expect(produceThrottleMs(leader)).toBe(0);
    expect(usageOf(leader, 'produce')).toBeUndefined();
  });
});

describe('a fetch quota', () => {
  function leaderWithRecords(): TestBroker {
    const leader = leaderWith({ '': { fetch: 1000 } });
    for (let i = 0; i < 5; i++) produce(leader, 1, [VALUE]);
    return leader;
  }

  test('limits a response to ten seconds of traffic', () => {
    const leader = leaderWithRecords();
    const id = consumerFetch(leader, 0);
    expect(fetched(leader.effects, id)?.records).toBe(2);
  });

  test('replaces a response that exceeds it with an empty one, whose bytes do not count', () => {
    const leader = leaderWithRecords();
    consumerFetch(leader, 0);
    const before = usageOf(leader, 'fetch')?.bytesPerSecond;
    const id = consumerFetch(leader, 2);
    const response = responseTo(leader.effects, id, 'Fetch');
    expect(response?.responses).toEqual([]);
    expect(response?.throttleTimeMs).toBeCloseTo(6000, -3);
    expect(leader.effects.some(({ type }) => type === 'read')).toBe(false);
    expect(usageOf(leader, 'fetch')).toMatchObject({ bytesPerSecond: before, throttledCount: 1 });
  });

  test('does not apply to a follower', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    setQuotas(leader, { '': { fetch: 1 } });
    for (let i = 0; i < 5; i++) produce(leader, 1, [VALUE]);
    const id = followerFetch(leader, 2, 0);
    expect(fetched(leader.effects, id)?.records).toBe(5);
  });
});
