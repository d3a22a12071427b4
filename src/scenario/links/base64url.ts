import { LinkParseError } from './shared-run.ts';
import { base64Decode, base64UrlEncode } from '../../engine/kernel/base64.ts';

/** Decodes canonical base64url and throws on anything else. `start` is the text's position in the link. */
export function fromBase64Url(encoded: string, start: number): Uint8Array {
  if (encoded.length % 4 === 1) throw new LinkParseError(start + encoded.length, 'the link is incomplete');
  const invalid = /[^\w-]/.exec(encoded);
  if (invalid !== null)
    throw new LinkParseError(
      start + invalid.index,
      `${JSON.stringify(invalid[0])} is not a valid character in a compressed link`,
    );
  const bytes = base64Decode(encoded);
  if (base64UrlEncode(bytes) !== encoded)
    throw new LinkParseError(start + encoded.length - 1, 'the last character is invalid');
  return bytes;
}
