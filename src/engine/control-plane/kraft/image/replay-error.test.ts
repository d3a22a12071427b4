import { expect, test } from 'vitest';
import { newRecord, type MetadataRecord } from '../records/metadata-record.ts';
import { EMPTY_IMAGE } from './metadata-image.ts';
import { controllerReplayError, replayError } from './replay-error.ts';
import { replayRecord } from './replay.ts';

const IMAGE = [
  newRecord('RegisterBrokerRecord', { brokerId: 1, brokerEpoch: 5 }),
  newRecord('TopicRecord', { name: 'orders', topicId: 'known' }),
  newRecord('PartitionRecord', { topicId: 'known', partitionId: 0 }),
  newRecord('ProducerIdsRecord', { nextProducerId: 1000 }),
].reduce(replayRecord, EMPTY_IMAGE);
const NAMESAKE = newRecord('TopicRecord', { name: 'orders', topicId: 'other' });

test.each<[string, MetadataRecord]>([
  ['topic other', newRecord('RemoveTopicRecord', { topicId: 'other' })],
  ['topic other', newRecord('PartitionRecord', { topicId: 'other' })],
  ['partition known:1', newRecord('PartitionRecord', { topicId: 'known', partitionId: 2 })],
  ['partition known:1', newRecord('PartitionChangeRecord', { topicId: 'known', partitionId: 1 })],
  ['epoch 6', newRecord('BrokerRegistrationChangeRecord', { brokerId: 1, brokerEpoch: 6 })],
])('no node replays a record that needs the missing %s', (missing, record) => {
  expect(replayError(IMAGE, record)).toContain(missing);
  expect(controllerReplayError(IMAGE, record)).toContain(missing);
});

test.each([
  NAMESAKE,
  newRecord('UnregisterBrokerRecord', { brokerId: 1, brokerEpoch: 6 }),
  newRecord('ProducerIdsRecord', { nextProducerId: 1000 }),
])('only a controller rejects a conflicting $type', (record) => {
  expect([replayError(IMAGE, record), controllerReplayError(IMAGE, record)]).toEqual([null, expect.any(String)]);
});

test('an image never has two topics of one name', () => {
  expect(replayRecord(IMAGE, NAMESAKE).topicOrder).toEqual(['other']);
});
