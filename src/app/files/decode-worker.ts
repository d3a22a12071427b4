import { decodeFile } from '../../projection/files/decode-file.ts';
import { loadCodecs } from '../../runtime/compression/load-codecs.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

/** The part of a file that the decode Worker turns into a `DecodedFile`. */
export interface DecodeRequest {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The position of the bytes in the file. */
  readonly origin: number;
}

connectToParent();
const codecs = loadCodecs();

self.onmessage = (event: MessageEvent) => {
  const { name, bytes, origin } = event.data as DecodeRequest;
  // `reportError` raises the page's `error` event, which a rejected promise would not.
  codecs.then((loaded) => self.postMessage(decodeFile(name, bytes, loaded, origin))).catch(reportError);
};
