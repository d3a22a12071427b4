import { expect, test } from 'vitest';
import { makeRequest } from '../../engine/protocol/frames.ts';
import { produceRequest } from '../../engine/protocol/generated/produce-request.ts';
import { decodePackets, encodePackets } from './packets.ts';

test('a request keeps its injected error and that error’s topic between Workers', () => {
  const request = makeRequest({ api: 'Produce', version: 9, correlationId: 1, clientId: 'p', body: produceRequest() });
  const message = { ...request, injectedError: 'NOT_ENOUGH_REPLICAS', injectedTopicIndex: 1 } as const;
  const route = { from: 0, to: 1, fromSocket: 2, toSocket: 3, port: 9092 };
  const packet = { kind: 'data', ...route, message, sizeBytes: 50, sentUs: 1, arrivesUs: 2, sequence: 3 } as const;
  expect(decodePackets(encodePackets([packet]))).toEqual([packet]);
});
