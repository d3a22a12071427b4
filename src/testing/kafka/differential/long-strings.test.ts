import { expect, test } from 'vitest';
import { SimulatedBroker } from './simulated-broker.ts';

test.each([
  [32_767, { errorCode: 'UNKNOWN_MEMBER_ID' }],
  [32_768, 'disconnected'],
])('a string of %i bytes in a flexible version gets %j', (length, response) => {
  const body = { groupId: 'g', memberId: '.'.repeat(length) };
  const { responses } = SimulatedBroker.start('4.4').send({ id: 0, api: 'Heartbeat', version: 4, body });
  expect(responses[0]).toEqual(response);
});

test.each(['4.4', '3.9'] as const)('in %s, an error that quotes the longest value fits an old version', (release) => {
  const configs = [{ name: 'retention.ms', value: '.'.repeat(32_767) }];
  const body = { timeoutMs: 5000, topics: [{ name: 'a', numPartitions: 1, replicationFactor: 1, configs }] };
  const { responses } = SimulatedBroker.start(release).send({ id: 0, api: 'CreateTopics', version: 4, body });
  expect(responses[0]).toMatchObject({ topics: [{ errorCode: 'INVALID_CONFIG' }] });
});
