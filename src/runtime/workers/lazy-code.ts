import { required } from '../../engine/kernel/assert.ts';
import type { Port } from './messages.ts';
import { download } from '../../downloads/download.ts';

/** Code that a Worker downloads when it first needs it. */
export interface LazyCode<Code> {
  /** Loads the code, and offers Retry if that fails. */
  readonly load: () => Promise<Code>;
  /** Tries once to load the code before it is needed. A failure shows only if `load` fails too. */
  readonly preload: () => void;
  readonly isLoaded: () => boolean;
  /** Returns the code, which must have been loaded. */
  readonly get: () => Code;
}

export function lazyCode<Code>(importCode: () => Promise<Code>): LazyCode<Code> {
  let code: Code | undefined;
  let loading: Promise<Code> | undefined;
  let preloading: Promise<unknown> | undefined;
  const fetchCode = async (): Promise<Code> => (code = await importCode());
  return {
    load: () => (loading ??= download(fetchCode)),
    preload: () => void (preloading ??= Promise.allSettled([fetchCode()])),
    isLoaded: () => code !== undefined,
    get: () => required(code, 'code to be loaded before its use'),
  };
}

/**
 * Wraps a port so that a message, and all later ones, wait until the code that it needs is loaded. A message for which
 * `neededBy` returns null is independent of the others, and never waits.
 */
export function withLazyCode<Out, In>(
  port: Port<Out, In>,
  neededBy: (message: In) => readonly LazyCode<unknown>[] | null,
  onError: (error: unknown) => void,
): Port<Out, In> {
  let queue: Promise<void> | null = null;
  return {
    ...port,
    onMessage: (handle) =>
      port.onMessage((message) => {
        const missing = neededBy(message)?.filter((code) => !code.isLoaded());
        if (missing === undefined || (queue === null && missing.length === 0)) return handle(message);
        const last = Promise.all([queue, ...missing.map((code) => code.load())]).then(() => {
          handle(message);
          if (queue === last) queue = null;
        });
        queue = last;
        last.catch(onError);
      }),
  };
}
