import { expect, test } from 'vitest';
import { testBatch } from '../engine/broker/broker.test-support.ts';
import { ZERO_UUID } from '../engine/protocol/codec.ts';
import { decodeFrame, encodeFrame, makeRequest } from '../engine/protocol/frames.ts';
import { produceRequest } from '../engine/protocol/generated/produce-request.ts';
import type { ResponseFrame } from '../engine/protocol/wire.ts';
import { required } from '../engine/kernel/assert.ts';
import { MODES, startTestCluster } from './kafkajs.test-support.ts';
import { connectTo, exchange } from './raw-socket.test-support.ts';

const VERSION = 9;

/** Sends two Produce requests of 2,500 bytes at once on one connection, and resolves to their responses. */
async function produceTwice(address: string, clientId: string) {
  const socket = await connectTo(address);
  const partitionData = [{ index: 0, records: [testBatch(['x'.repeat(2400)])] }];
  const body = produceRequest({ acks: 1, topicData: [{ name: 'orders', topicId: ZERO_UUID, partitionData }] });
  for (const correlationId of [1, 2])
    socket.write(encodeFrame(makeRequest({ api: 'Produce', version: VERSION, correlationId, clientId, body })));
  const frames: ResponseFrame[] = [];
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk as Buffer]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE()) {
      const end = 4 + bytes.readInt32BE();
      frames.push(
        decodeFrame(bytes.subarray(0, end), { kind: 'response', api: 'Produce', version: VERSION }) as ResponseFrame,
      );
      bytes = bytes.subarray(end);
    }
    if (frames.length === 2) break;
  }
  return frames.flatMap(({ api, body: response }) =>
    api === 'Produce'
      ? {
          throttleTimeMs: response.throttleTimeMs,
          appendedMs: response.responses[0]?.partitionResponses[0]?.logAppendTimeMs ?? 0,
        }
      : [],
  );
}

test.each(MODES)('a real client of a served %s cluster is throttled by the quota of its client.id', async (mode) => {
  const cluster = await startTestCluster({
    mode,
    brokers: 1,
    brokerConfigs: { 'quota.window.num': 2 },
    topics: [{ name: 'orders', configs: { 'message.timestamp.type': 'LogAppendTime' } }],
  });
  const address = required(cluster.bootstrapServers[0], 'a broker');
  const entity = [{ entityType: 'client-id', entityName: 'my shop' }];
  const ops = [{ key: 'producer_byte_rate', value: 1000, remove: false }];
  const altered = await exchange(address, 'AlterClientQuotas', 1, { entries: [{ entity, ops }], validateOnly: false });
  expect(altered?.entries).toMatchObject([{ errorCode: 0 }]);
  let responses = await produceTwice(address, 'my shop');
  // The broker applies the quota shortly after the response.
  while (responses[0]?.throttleTimeMs === 0) responses = await produceTwice(address, 'my shop');
  const [first, second] = [required(responses[0], 'a response'), required(responses[1], 'a response')];
  // The timestamps are the broker's own, so a slow machine cannot change their distance.
  expect(second.appendedMs - first.appendedMs).toBeGreaterThanOrEqual(first.throttleTimeMs);
  expect(await produceTwice(address, 'other')).toMatchObject([{ throttleTimeMs: 0 }, { throttleTimeMs: 0 }]);
});
