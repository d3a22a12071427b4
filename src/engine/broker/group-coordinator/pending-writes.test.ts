import { expect, test } from 'vitest';
import { errorName } from '../../protocol/errors.ts';
import { consumerGroupHeartbeatRequest } from '../../protocol/generated/consumer-group-heartbeat-request.ts';
import { BILLING, Calls, newCoordinator, replicate } from './groups.test-support.ts';

function join(calls: Calls) {
  const member = { memberId: 'a', rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['orders'], topicPartitions: [] };
  return calls.send('ConsumerGroupHeartbeat', consumerGroupHeartbeatRequest({ groupId: BILLING, ...member }));
}

test('a repeated KIP-848 join learns its assignment only once the first one is committed', () => {
  const calls = new Calls(newCoordinator({}, [1, 2], { consumerGroupProtocol: true }));
  for (let attempt = 0; attempt < 2; attempt++) {
    const unreplicated = join(calls);
    expect(unreplicated.response).toBeNull();
    calls.advance(5000);
    expect(errorName(unreplicated.response?.errorCode ?? 0)).toBe('COORDINATOR_NOT_AVAILABLE');
  }
  const waiting = join(calls);
  replicate(calls);
  expect(waiting.response).toMatchObject({ errorCode: 0, memberEpoch: 1 });
  expect(join(calls).response).toEqual(waiting.response);
});
