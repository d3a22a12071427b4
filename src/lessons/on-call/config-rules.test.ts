import { expect, test } from 'vitest';
import { compareConfigs } from './config-rules.ts';

function judge(name: string, intended: string | null, value: string): string {
  const config = { subject: 'shop', name };
  const { weaker, unknown } = compareConfigs(
    [{ ...config, value }],
    intended === null ? [] : [{ ...config, value: intended }],
  );
  return weaker.length > 0 ? 'weaker' : unknown.length > 0 ? 'unknown' : 'accepted';
}

test.each([
  ['acks', 'all', '1', 'weaker'],
  ['acks', '0', '1', 'accepted'],
  ['acks', '1', '0', 'weaker'],
  ['retention.ms', '604800000', '-1', 'accepted'],
  ['retention.bytes', '-1', '1000000000', 'weaker'],
  ['max.message.bytes', '1048588', '16384', 'accepted'],
  ['max.message.bytes', '1048588', '4096', 'weaker'],
  ['cleanup.policy', 'compact', 'delete', 'weaker'],
  ['partitioner.ignore.keys', 'false', 'true', 'weaker'],
  ['max.poll.interval.ms', '10000', '600000', 'accepted'],
  ['max.poll.interval.ms', '10000', '2147483647', 'weaker'],
  ['auto.offset.reset', 'latest', 'earliest', 'accepted'],
  ['linger.ms', '5', '50', 'accepted'],
  ['num.replica.fetchers', null, '2', 'accepted'],
  ['message.timestamp.type', 'CreateTime', 'LogAppendTime', 'unknown'],
  ['producer.id.expiration.ms', null, '1000', 'unknown'],
  ['constructor', null, '1', 'unknown'],
])('%s changed from %s to %s is %s', (name, intended, value, result) => {
  expect(judge(name, intended, value)).toBe(result);
});
