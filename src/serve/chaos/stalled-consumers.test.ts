import { expect, test } from 'vitest';
import { ZERO_UUID } from '../../engine/protocol/codec.ts';
import { errorCode, type ErrorName } from '../../engine/protocol/errors.ts';
import { makeRequest, makeResponse } from '../../engine/protocol/frames.ts';
import { consumerGroupHeartbeatRequest } from '../../engine/protocol/generated/consumer-group-heartbeat-request.ts';
import { consumerGroupHeartbeatResponse } from '../../engine/protocol/generated/consumer-group-heartbeat-response.ts';
import { fetchRequest, fetchRequestFetchPartition } from '../../engine/protocol/generated/fetch-request.ts';
import { fetchResponse } from '../../engine/protocol/generated/fetch-response.ts';
import { heartbeatRequest } from '../../engine/protocol/generated/heartbeat-request.ts';
import { heartbeatResponse } from '../../engine/protocol/generated/heartbeat-response.ts';
import {
  offsetFetchRequest,
  offsetFetchRequestOffsetFetchRequestGroup,
} from '../../engine/protocol/generated/offset-fetch-request.ts';
import { offsetFetchResponse } from '../../engine/protocol/generated/offset-fetch-response.ts';
import { syncGroupRequest } from '../../engine/protocol/generated/sync-group-request.ts';
import { syncGroupResponse } from '../../engine/protocol/generated/sync-group-response.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import { StalledConsumers } from './stalled-consumers.ts';

type Exchange = readonly [seconds: number, RequestFrame, ResponseFrame];

const HEADER = { correlationId: 1, clientId: 'reader' };
const groupId = 'billing';

function offsetFetch(seconds: number, error: ErrorName, version = 9): Exchange {
  const topics = [{ name: 'orders', topicId: ZERO_UUID, partitionIndexes: [0, 1] }];
  const groups = [offsetFetchRequestOffsetFetchRequestGroup({ groupId, topics })];
  const body = offsetFetchRequest(version < 8 ? { groupId, topics } : { groups });
  const frame = makeRequest({ ...HEADER, api: 'OffsetFetch', version, body });
  const result = { errorCode: errorCode(error) };
  const response = offsetFetchResponse(version < 8 ? result : { groups: [{ groupId, topics: [], ...result }] });
  return [seconds, frame, makeResponse(frame, response)];
}

function heartbeat(seconds: number, options: { error?: ErrorName; clientId?: string; group?: string } = {}): Exchange {
  const { error = 'NONE', clientId = 'reader', group = groupId } = options;
  const body = heartbeatRequest({ groupId: group });
  const frame = makeRequest({ ...HEADER, clientId, api: 'Heartbeat', version: 3, body });
  return [seconds, frame, makeResponse(frame, heartbeatResponse({ errorCode: errorCode(error) }))];
}

function kip848Heartbeat(seconds: number, assignment: { topicPartitions: [] } | null = null): Exchange {
  const body = consumerGroupHeartbeatRequest({ groupId });
  const frame = makeRequest({ ...HEADER, api: 'ConsumerGroupHeartbeat', version: 1, body });
  return [seconds, frame, makeResponse(frame, consumerGroupHeartbeatResponse({ assignment }))];
}

function syncGroup(seconds: number): Exchange {
  const frame = makeRequest({ ...HEADER, api: 'SyncGroup', version: 3, body: syncGroupRequest({ groupId }) });
  return [seconds, frame, makeResponse(frame, syncGroupResponse())];
}

function fetch(seconds: number, indexes: readonly number[], clientId = 'reader'): Exchange {
  const partitions = indexes.map((partition) => fetchRequestFetchPartition({ partition }));
  const body = fetchRequest({ topics: [{ topic: 'orders', topicId: ZERO_UUID, partitions }] });
  const frame = makeRequest({ ...HEADER, clientId, api: 'Fetch', version: 12, body });
  return [seconds, frame, makeResponse(frame, fetchResponse())];
}

function stallsOf(exchanges: readonly Exchange[], owned = ['orders-0', 'orders-1']) {
  const consumers = new StalledConsumers({ partitionsOf: () => owned, topicNamed: ({ name }) => name });
  for (const [seconds, frame, response] of exchanges) consumers.responded(frame, response, seconds * 1e6);
  return [...consumers.stalls.values()];
}

const FAILED = offsetFetch(1, 'NOT_COORDINATOR');

test.each<[string, Exchange[]]>([
  ['only sends heartbeats', [FAILED, heartbeat(11), heartbeat(14)]],
  ['names its group as before version 8', [offsetFetch(1, 'NOT_COORDINATOR', 7), heartbeat(11)]],
  ['keeps its partitions in a rebalance', [FAILED, syncGroup(2), heartbeat(12)]],
  ['reads only some of its partitions', [FAILED, fetch(2, [0]), fetch(2, [1], 'other'), heartbeat(11)]],
  ['uses KIP-848', [FAILED, kip848Heartbeat(11)]],
  ['recovers late, and stalls again', [FAILED, heartbeat(11), offsetFetch(12, 'NOT_COORDINATOR'), heartbeat(30)]],
])('a consumer that %s after a failed OffsetFetch is reported once', (_, exchanges) => {
  expect(stallsOf(exchanges)).toEqual([{ clientId: 'reader', groupId, error: 'NOT_COORDINATOR', atUs: 1e6 }]);
});

test.each<[string, Exchange[]]>([
  ['has retried', [FAILED, offsetFetch(2, 'NONE'), heartbeat(11)]],
  ['reads its partitions anyway', [FAILED, fetch(2, [0, 1]), heartbeat(11)]],
  ['keeps retrying', [FAILED, offsetFetch(9, 'COORDINATOR_NOT_AVAILABLE'), heartbeat(11)]],
  ['has had no time to retry', [FAILED, heartbeat(10)]],
  ['has not found its coordinator', [FAILED, heartbeat(11, { error: 'NOT_COORDINATOR' })]],
  ['was restarted', [FAILED, syncGroup(20), heartbeat(20)]],
  ['has a new KIP-848 assignment', [FAILED, kip848Heartbeat(20, { topicPartitions: [] }), kip848Heartbeat(21)]],
  ['has ended while others go on', [FAILED, heartbeat(11, { clientId: 'other' }), heartbeat(11, { group: 'other' })]],
  ['got an error that no client retries', [offsetFetch(1, 'GROUP_AUTHORIZATION_FAILED'), heartbeat(11)]],
])('a consumer that %s has not stalled', (_, exchanges) => {
  expect(stallsOf(exchanges)).toEqual([]);
});

test('a consumer that no longer has the partitions of a failed OffsetFetch has not stalled', () => {
  expect(stallsOf([FAILED, syncGroup(2), heartbeat(12)], ['orders-2'])).toEqual([]);
});
