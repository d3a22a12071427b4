import { describe, expect, test } from 'vitest';
import { required } from '../../kernel/assert.ts';
import { errorCode } from '../../protocol/errors.ts';
import { offsetFetchRequest } from '../../protocol/generated/offset-fetch-request.ts';
import { encodeFrame, makeResponse } from '../../protocol/frames.ts';
import { withAcceptedVersions } from '../../protocol/advertised-apis.ts';
import { FEATURES } from '../../protocol/features.ts';
import { apiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { API_KEYS, type ApiName, type RequestBodies, type ResponseBodies } from '../../protocol/generated/apis.ts';
import { listOffsetsRequest } from '../../protocol/generated/list-offsets-request.ts';
import { metadataRequest } from '../../protocol/generated/metadata-request.ts';
import {
  makeLeader,
  newTestBroker,
  produceNow,
  request,
  responseTo,
  sendLeaderAndIsr,
  TOPIC,
} from '../broker.test-support.ts';

/** Sends one request to a Kafka 3.9 broker that leads a partition with one record. */
function call<Api extends ApiName>(
  api: Api,
  version: number,
  body: RequestBodies[Api],
  features: { readonly consumerGroupProtocol?: boolean } = {},
): ResponseBodies[Api] {
  const broker = newTestBroker(1, {}, { features });
  makeLeader(broker, [1]);
  produceNow(broker, 1);
  const id = request(broker, api, body, 'client', version);
  return required(responseTo(broker.effects, id, api), 'a response');
}

describe('a broker that serves real clients', () => {
  test('responds in version 0 with its own range to an ApiVersions request that is too new', () => {
    const body = call('ApiVersions', 5, apiVersionsRequest({ clientSoftwareName: 'test', clientSoftwareVersion: '1' }));
    const bytes = encodeFrame(makeResponse({ api: 'ApiVersions', version: 5, correlationId: 7 }, body));
    expect(Buffer.from(bytes).toString('hex')).toBe(
      ['00000010', '00000007', '0023', '00000001', '001200000004'].join(''),
    );
  });

  test('does not advertise the versions that need old message formats', () => {
    const { apiKeys } = withAcceptedVersions(
      call('ApiVersions', 3, apiVersionsRequest({ clientSoftwareName: 'test', clientSoftwareVersion: '1' })),
      FEATURES,
    );
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.Fetch, minVersion: 4, maxVersion: 17 });
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.ListOffsets, minVersion: 1, maxVersion: 9 });
  });

  test('advertises ConsumerGroupHeartbeat 1 when the consumer protocol is switched on', () => {
    const features = { ...FEATURES, consumerGroupProtocol: true };
    const { apiKeys } = withAcceptedVersions(
      call('ApiVersions', 3, apiVersionsRequest({ clientSoftwareName: 'test', clientSoftwareVersion: '1' }), features),
      features,
    );
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.ConsumerGroupHeartbeat, minVersion: 0, maxVersion: 1 });
  });

  test('takes an empty topic list to mean all topics in Metadata 0 only', () => {
    const body = metadataRequest({ topics: [] });
    expect(call('Metadata', 0, body).topics.map(({ name }) => name)).toEqual([TOPIC]);
    expect(call('Metadata', 1, body).topics).toEqual([]);
  });

  test('reports a group error on each partition in OffsetFetch 1', () => {
    const body = offsetFetchRequest({ groupId: 'billing', topics: [{ name: TOPIC, partitionIndexes: [0] }] });
    expect(call('OffsetFetch', 1, body).topics).toMatchObject([
      { name: TOPIC, partitions: [{ committedOffset: -1, errorCode: errorCode('NOT_COORDINATOR') }] },
    ]);
    expect(call('OffsetFetch', 2, body)).toMatchObject({ topics: [], errorCode: errorCode('NOT_COORDINATOR') });
  });

  test('reports LEADER_NOT_AVAILABLE instead of OFFSET_NOT_AVAILABLE before ListOffsets 5', () => {
    const leader = newTestBroker(1);
    makeLeader(leader, [1, 2]);
    produceNow(leader, 1);
    sendLeaderAndIsr(leader, { leader: 1, replicas: [1, 2], leaderEpoch: 1, partitionEpoch: 1 });
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: -1, maxNumOffsets: 1 }];
    const body = listOffsetsRequest({ replicaId: -1, topics: [{ name: TOPIC, partitions }] });
    const errors = [4, 5].map((version) => {
      const id = request(leader, 'ListOffsets', body, 'client', version);
      return responseTo(leader.effects, id, 'ListOffsets')?.topics[0]?.partitions[0]?.errorCode;
    });
    expect(errors).toEqual([errorCode('LEADER_NOT_AVAILABLE'), errorCode('OFFSET_NOT_AVAILABLE')]);
  });

  test('finds no offset for a timestamp beyond 2^53', () => {
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: 2 ** 62, maxNumOffsets: 1 }];
    const response = call(
      'ListOffsets',
      7,
      listOffsetsRequest({ replicaId: -1, topics: [{ name: TOPIC, partitions }] }),
    );
    expect(response.topics[0]?.partitions[0]).toMatchObject({ errorCode: 0, offset: -1 });
  });
});
