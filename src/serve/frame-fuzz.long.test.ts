import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeClientRequest } from '../engine/protocol/client-request.ts';
import { FEATURES, KRAFT_FEATURES } from '../engine/protocol/features.ts';
import { API_KEYS } from '../engine/protocol/generated/apis.ts';
import { FrameReader } from './gateway/frame-reader.ts';
import { rawRequest } from './raw-socket.test-support.ts';

/** Small numbers are valid lengths and counts, so such bodies get far into the decoder. */
const bodyByte = fc.oneof({ weight: 6, arbitrary: fc.nat(2) }, fc.nat(255), fc.constant(255));
const request = fc
  .tuple(
    fc.constantFrom(-1, 1000, ...Object.values(API_KEYS)),
    fc.integer({ min: -1, max: 19 }),
    fc.array(bodyByte, { maxLength: 80, size: 'max' }),
  )
  .map(([apiKey, version, body]) => rawRequest(apiKey, version, body));

test('the decoder accepts or rejects any frame, and never throws', async () => {
  const frames = await fc.sample(request, { seed: 35, numRuns: 10_000 });
  const outcomes = frames.map((bytes, i) => decodeClientRequest(bytes, i % 2 === 0 ? FEATURES : KRAFT_FEATURES));
  expect(new Set(outcomes.flatMap((outcome) => (outcome.ok ? [outcome.frame.api] : []))).size).toBeGreaterThan(20);
  expect(outcomes.filter((outcome) => !outcome.ok && outcome.reason.startsWith('malformed')).length).toBeGreaterThan(
    100,
  );
});

test('the frames of a stream do not depend on how it is split into chunks', async () => {
  const property = fc.property(fc.array(request), fc.integer({ min: 1, max: 200 }), (frames, chunkBytes) => {
    const stream = Buffer.concat(frames);
    const reader = new FrameReader(1000);
    const read = [];
    for (let at = 0; at < stream.length; at += chunkBytes) {
      reader.push(stream.subarray(at, at + chunkBytes));
      for (let next = reader.next(); next.kind === 'frame'; next = reader.next()) read.push(next.bytes);
    }
    expect(read).toEqual(frames);
  });
  await fc.assert(property, { seed: 35 });
});
