import { expect, test } from 'vitest';
import { utf8Encode } from '../../kernel/bytes.ts';
import { buildBatch } from '../../protocol/record-batch.ts';
import {
  advance,
  EPOCH_MS,
  makeLeader,
  newTestBroker,
  request,
  testPartition,
  TOPIC,
  type TestBroker,
} from '../broker.test-support.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

function put(broker: TestBroker, producerId: number, baseSequence: number): void {
  const records = [
    { timestamp: EPOCH_MS + Math.floor(broker.nowUs / 1000), key: null, value: utf8Encode('m'), headers: [] },
  ];
  const batch = buildBatch(records, { producerId, producerEpoch: 0, baseSequence }, (size) => new Uint8Array(size));
  const topicData = [{ name: TOPIC, topicId: ZERO_UUID, partitionData: [{ index: 0, records: [batch] }] }];
  request(broker, 'Produce', { transactionalId: null, acks: 1, timeoutMs: 1000, topicData }, 'producer');
}

const known = (broker: TestBroker): number[] =>
  testPartition(broker).log.producers.producers.map((producer) => producer.producerId);

test('expires a producer at the first check after it has been idle for producer.id.expiration.ms', () => {
  const broker = newTestBroker(1, {
    'producer.id.expiration.ms': '60000',
    'producer.id.expiration.check.interval.ms': '25000',
  });
  makeLeader(broker, [1]);
  put(broker, 7, 0);
  put(broker, 8, 0);
  advance(broker, 30_000);
  put(broker, 8, 1);
  advance(broker, 40_000);
  expect(known(broker)).toEqual([7, 8]);
  advance(broker, 6000);
  expect(known(broker)).toEqual([8]);
});
