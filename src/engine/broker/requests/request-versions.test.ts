import { describe, expect, test } from 'vitest';
import { required } from '../../kernel/assert.ts';
import { encodeFrame, makeResponse } from '../../protocol/frames.ts';
import { apiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { API_KEYS, type ApiName, type RequestBodies, type ResponseBodies } from '../../protocol/generated/apis.ts';
import { listOffsetsRequest } from '../../protocol/generated/list-offsets-request.ts';
import { metadataRequest } from '../../protocol/generated/metadata-request.ts';
import { makeLeader, newTestBroker, produceNow, request, responseTo, TOPIC } from '../test-support.ts';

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
    const body = call('ApiVersions', 5, apiVersionsRequest());
    const bytes = encodeFrame(makeResponse({ api: 'ApiVersions', version: 5, correlationId: 7 }, body));
    expect(Buffer.from(bytes).toString('hex')).toBe('00000010' + '00000007' + '0023' + '00000001' + '001200000004');
  });

  test('does not advertise the versions that need old message formats', () => {
    const { apiKeys } = call('ApiVersions', 3, apiVersionsRequest());
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.Fetch, minVersion: 4, maxVersion: 17 });
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.ListOffsets, minVersion: 1, maxVersion: 9 });
  });

  test('advertises ConsumerGroupHeartbeat 1 when the consumer protocol is switched on', () => {
    const { apiKeys } = call('ApiVersions', 3, apiVersionsRequest(), { consumerGroupProtocol: true });
    expect(apiKeys).toContainEqual({ apiKey: API_KEYS.ConsumerGroupHeartbeat, minVersion: 0, maxVersion: 1 });
  });

  test('takes an empty topic list to mean all topics in Metadata 0 only', () => {
    const body = metadataRequest({ topics: [] });
    expect(call('Metadata', 0, body).topics.map(({ name }) => name)).toEqual([TOPIC]);
    expect(call('Metadata', 1, body).topics).toEqual([]);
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
