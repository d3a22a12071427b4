import { useEffect, useMemo, useState } from 'react';
import type { DecodeRequest } from '../../../app/files/decode-worker.ts';
import { PLACEHOLDER_CODECS, fileCodecs } from '../../../app/files/file-codecs.ts';
import type { Codecs } from '../../../engine/protocol/compression.ts';
import { decodeFile } from '../../../projection/files/decode-file.ts';
import type { DecodedFile } from '../../../projection/files/span.ts';
import { showNotice } from '../../components/notices.ts';
import { RetriedWorker } from '../../../downloads/retried-worker.ts';

/**
 * Decodes a part of a file, and returns null until the result is there. A machine's file is decoded at once, because it
 * changes while the run plays. A dropped file can take any amount of work, so a Worker decodes it.
 */
export function useDecodedFile(part: DecodeRequest | null, isDropped: boolean): DecodedFile | null {
  const codecs = useCodecs();
  const fromWorker = useDecodeWorker(isDropped ? part : null);
  const direct = useMemo(
    () => (part === null || isDropped ? null : decodeFile(part.name, part.bytes, codecs, part.origin)),
    [part, isDropped, codecs],
  );
  return direct ?? fromWorker;
}

function useDecodeWorker(part: DecodeRequest | null): DecodedFile | null {
  const [result, setResult] = useState<{ readonly part: DecodeRequest; readonly file: DecodedFile } | null>(null);
  useEffect(() => {
    if (part === null) return undefined;
    const worker = new RetriedWorker(
      () =>
        new Worker(new URL('../../../app/files/decode-worker.ts', import.meta.url), { type: 'module', name: 'decode' }),
    );
    worker.onmessage = (event: MessageEvent) => {
      worker.terminate();
      setResult({ part, file: event.data as DecodedFile });
    };
    worker.onerror = (event) => showNotice({ kind: 'refused', text: `${part.name}: ${event.message}` });
    worker.postMessage(part);
    return () => worker.terminate();
  }, [part]);
  return result?.part === part ? result.file : null;
}

function useCodecs(): Codecs {
  const [codecs, setCodecs] = useState<Codecs>(PLACEHOLDER_CODECS);
  useEffect(() => {
    let isWanted = true;
    void fileCodecs().then((loaded) => (isWanted ? setCodecs(loaded) : undefined));
    return () => {
      isWanted = false;
    };
  }, []);
  return codecs;
}
