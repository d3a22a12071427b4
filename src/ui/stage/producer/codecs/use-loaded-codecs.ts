import { useEffect, useState } from 'react';
import { fileCodecs } from '../../../../app/files/file-codecs.ts';
import type { Codecs } from '../../../../engine/kernel/codecs.ts';

/** Returns the codecs, or null while they load. If the browser cannot run them, that is thrown to the error boundary. */
export function useLoadedCodecs(): Codecs | null {
  const [codecs, setCodecs] = useState<Codecs | null>(null);
  const [failure, setFailure] = useState<{ readonly error: unknown } | null>(null);
  useEffect(() => {
    fileCodecs().then(setCodecs, (error: unknown) => setFailure({ error }));
  }, []);
  if (failure !== null) throw failure.error;
  return codecs;
}
