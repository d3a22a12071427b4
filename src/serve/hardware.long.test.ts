import { expect, onTestFinished, test, vi } from 'vitest';
import { testBatch } from '../engine/broker/broker.test-support.ts';
import { required } from '../engine/kernel/assert.ts';
import { mapValues } from '../engine/kernel/persistent-map.ts';
import { ZERO_UUID } from '../engine/protocol/codec.ts';
import { encodeFrame, makeRequest } from '../engine/protocol/frames.ts';
import { produceRequest } from '../engine/protocol/generated/produce-request.ts';
import { loadedScenario } from '../testing/loaded-cluster.ts';
import { serveCluster } from './cluster.ts';
import { GATEWAY_LIMITS } from './gateway/limits.ts';
import { connectTo } from './raw-socket.test-support.ts';

const REQUEST_COUNT = 200;

test('a served cluster with a slow card stops reading from a real producer with acks=0, and loses nothing', async () => {
  const hardware = { networkBytesPerSecond: 2_000_000 };
  const scenario = loadedScenario({ hardware, assignment: [[1]], cluster: { producers: [] } });
  const { cluster, run } = await serveCluster({}, { scenario });
  onTestFinished(() => cluster.stop());
  let [mostBuffered, appendedCount] = [0, 0];
  run.subscribe({
    trace: ({ event }) => {
      if (event.type === 'RecordsAppended' && event.topic === 'orders') appendedCount += 1;
    },
    advanced: () => {
      for (const { state } of run.world.runners)
        for (const { buffers } of mapValues(state.sockets))
          mostBuffered = Math.max(mostBuffered, buffers?.outgoing.length ?? 0);
    },
  });
  const socket = await connectTo(required(cluster.bootstrapServers[0], 'a broker'));
  const partitionData = [{ index: 0, records: [testBatch(['x'.repeat(10_000)])] }];
  const body = produceRequest({ acks: 0, topicData: [{ name: 'orders', topicId: ZERO_UUID, partitionData }] });
  for (let correlationId = 0; correlationId < REQUEST_COUNT; correlationId++)
    socket.write(encodeFrame(makeRequest({ api: 'Produce', version: 9, correlationId, clientId: 'flood', body })));
  await vi.waitFor(() => expect(appendedCount).toBe(REQUEST_COUNT), { timeout: 30_000 });
  expect(mostBuffered).toBeGreaterThan(0);
  // The latest request may count as delivered before the machine has handled its command.
  expect(mostBuffered).toBeLessThanOrEqual(GATEWAY_LIMITS.pendingRequests + 1);
});
