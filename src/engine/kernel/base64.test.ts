import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { base64Decode, base64Encode, base64UrlEncode } from './base64.ts';

test.each([
  ['base64', base64Encode],
  ['base64url', base64UrlEncode],
] as const)('%s agrees with Node in both directions', async (encoding, encode) => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 20_000, size: 'large' }), (bytes) => {
      const text = Buffer.from(bytes).toString(encoding);
      expect(encode(bytes)).toBe(text);
      expect(base64Decode(text)).toEqual(bytes);
    }),
  );
});
