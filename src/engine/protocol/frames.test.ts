import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DecodeError } from './codec.ts';
import { decodeFrame, encodeFrame, LATEST_VERSIONS, makeRequest, makeResponse } from './frames.ts';
import { apiVersionsRequest } from './generated/api-versions-request.ts';
import { apiVersionsResponse } from './generated/api-versions-response.ts';
import type { ApiName } from './generated/apis.ts';
import { fetchRequest } from './generated/fetch-request.ts';
import { fetchResponse } from './generated/fetch-response.ts';
import { heartbeatRequest } from './generated/heartbeat-request.ts';

interface Row {
  readonly api: ApiName;
  readonly version: number;
  readonly correlationId: number;
  readonly clientId: string;
  readonly hex: string;
}

const rows = JSON.parse(
  readFileSync(new URL('../../testing/goldens/vectors/requests.json', import.meta.url), 'utf8'),
) as Row[];
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const facts = { correlationId: 7, clientId: 'producer-1' };

/** Returns the recorded bytes with their length prefix. */
function framed(row: Row): Uint8Array {
  const content = Buffer.from(row.hex, 'hex');
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(content.length);
  return new Uint8Array(Buffer.concat([prefix, content]));
}

describe('frames', () => {
  test.each(rows)('decodes a recorded $api v$version request and re-encodes the same bytes and size', (row) => {
    const bytes = framed(row);
    const frame = decodeFrame(bytes, { kind: 'request', api: row.api, version: row.version });
    if (frame.kind !== 'request') throw new Error('a request');
    expect([frame.correlationId, frame.clientId, frame.sizeBytes]).toEqual([
      row.correlationId,
      row.clientId,
      bytes.length,
    ]);
    expect(hex(encodeFrame(frame))).toBe(hex(bytes));
    expect(
      makeRequest({
        api: frame.api,
        version: frame.version,
        correlationId: frame.correlationId,
        clientId: frame.clientId,
        body: frame.body,
      }),
    ).toEqual(frame);
  });

  test('computes the encoded size of a frame for every header version', () => {
    for (const version of [0, 3]) {
      const request = makeRequest({
        api: 'ApiVersions',
        version,
        ...facts,
        body: apiVersionsRequest({ clientSoftwareName: 'highwater', clientSoftwareVersion: '1.0' }),
      });
      expect(encodeFrame(request).length).toBe(request.sizeBytes);
    }
    for (const version of [4, 12, LATEST_VERSIONS.Fetch]) {
      const request = makeRequest({ api: 'Fetch', version, ...facts, body: fetchRequest({ maxWaitMs: 500 }) });
      const response = makeResponse(request, fetchResponse());
      expect([encodeFrame(request).length, encodeFrame(response).length]).toEqual([
        request.sizeBytes,
        response.sizeBytes,
      ]);
    }
  });

  test('omits header tags from ApiVersions responses but not from other flexible responses', () => {
    const answer = makeResponse({ api: 'ApiVersions', version: 3, correlationId: 7 }, apiVersionsResponse());
    const fetched = makeResponse({ api: 'Fetch', version: 12, correlationId: 7 }, fetchResponse());
    expect(hex(encodeFrame(answer)).slice(8, 22)).toBe('00000007000001');
    expect(hex(encodeFrame(fetched)).slice(8, 18)).toBe('0000000700');
    expect(decodeFrame(encodeFrame(answer), { kind: 'response', api: 'ApiVersions', version: 3 })).toEqual(answer);
    expect(decodeFrame(encodeFrame(fetched), { kind: 'response', api: 'Fetch', version: 12 })).toEqual(fetched);
  });

  test('rejects a frame with a wrong length or a truncated body', async () => {
    const frame = makeRequest({
      api: 'Heartbeat',
      version: 4,
      ...facts,
      body: heartbeatRequest({ groupId: 'billing', memberId: 'm-1' }),
    });
    const bytes = encodeFrame(frame);
    const heartbeat = { kind: 'request', api: 'Heartbeat', version: 4 } as const;
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: bytes.length - 1 }), (sizeBytes) => {
        const cut = bytes.slice(0, sizeBytes);
        expect(() => decodeFrame(cut, heartbeat)).toThrow(DecodeError);
        if (sizeBytes < 4) return;
        new DataView(cut.buffer).setInt32(0, sizeBytes - 4);
        expect(() => decodeFrame(cut, heartbeat)).toThrow(DecodeError);
      }),
    );
  });
  test('rejects a request with an unexpected API or version', () => {
    const frame = makeRequest({ api: 'Heartbeat', version: 4, ...facts, body: heartbeatRequest() });
    expect(() => decodeFrame(encodeFrame(frame), { kind: 'request', api: 'Heartbeat', version: 3 })).toThrow(
      DecodeError,
    );
    expect(() => decodeFrame(encodeFrame(frame), { kind: 'request', api: 'Fetch', version: 4 })).toThrow(DecodeError);
  });
});
