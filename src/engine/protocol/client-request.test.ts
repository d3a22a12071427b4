import { describe, expect, test } from 'vitest';
import { decodeClientRequest } from './client-request.ts';
import { FEATURES, KRAFT_FEATURES } from './features.ts';
import { encodeFrame, makeRequest } from './frames.ts';
import { listOffsetsRequest } from './generated/list-offsets-request.ts';

/** Builds a request with correlation id 7 and a null client id. `rest` is hexadecimal. */
function frameOf(apiKey: number, version: number, rest = ''): Uint8Array {
  const frame = Buffer.concat([Buffer.alloc(8), Buffer.from(`00000007ffff${rest}`, 'hex')]);
  frame.writeInt32BE(frame.length - 4);
  frame.writeInt16BE(apiKey, 4);
  frame.writeInt16BE(version, 6);
  return frame;
}

describe('decodeClientRequest', () => {
  test("ignores the bytes that follow librdkafka's Metadata request", () => {
    expect(decodeClientRequest(frameOf(3, 12, '0000000000010000'), FEATURES)).toMatchObject({
      ok: true,
      frame: { api: 'Metadata', correlationId: 7, clientId: '', body: { topics: null }, sizeBytes: 19 },
    });
  });

  test('passes on an ApiVersions request that is too new without reading its body', () => {
    expect(decodeClientRequest(frameOf(18, 99, 'ffffff'), KRAFT_FEATURES)).toMatchObject({
      ok: true,
      frame: { api: 'ApiVersions', version: 99, correlationId: 7 },
    });
  });

  test.each([
    [frameOf(999, 0), 'unsupported API key 999'],
    [frameOf(4, 7), 'unsupported API LeaderAndIsr'],
    [frameOf(74, 0), 'unsupported API ListConfigResources'],
    [frameOf(68, 0), 'unsupported API ConsumerGroupHeartbeat'],
    [frameOf(0, 2), 'unsupported version 2 of Produce; supported are 3 to 11'],
    [frameOf(1, 3), 'unsupported version 3 of Fetch; supported are 4 to 17'],
    [frameOf(2, 0), 'unsupported version 0 of ListOffsets; supported are 1 to 9'],
    [frameOf(3, 13), 'unsupported version 13 of Metadata; supported are 0 to 12'],
    [frameOf(18, -1), 'unsupported version -1 of ApiVersions; supported are 0 to 4'],
    [frameOf(3, 1, '00'), 'malformed request: 4 bytes wanted at 0, 1 left'],
    [frameOf(3, 1).subarray(0, 9), 'malformed request: a frame of 10 bytes, got 5'],
  ])('rejects an invalid request in ZooKeeper mode (%#)', (bytes, reason) => {
    expect(decodeClientRequest(bytes, FEATURES)).toEqual({ ok: false, reason });
  });

  test.each([2 ** 62, -(2 ** 63)])('decodes the timestamp %d', (timestamp) => {
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp, maxNumOffsets: 1 }];
    const body = listOffsetsRequest({ topics: [{ name: 'orders', partitions }] });
    const frame = makeRequest({ api: 'ListOffsets', version: 7, correlationId: 1, clientId: 'app', body });
    expect(decodeClientRequest(encodeFrame(frame), FEATURES)).toEqual({ ok: true, frame });
  });
});
