import type { Locks } from './open-runs.ts';

/** Fakes the Web Lock that the tabs of one origin share. It is granted in the order of the requests. */
export function sharedLocks(): Locks & { readonly count: () => number } {
  /** The holder, and then the pending requests. */
  const queue: (() => void)[] = [];
  return {
    count: () => queue.length,
    request: (_name, { signal }, held) =>
      new Promise((resolve, reject) => {
        const grant = (): void =>
          resolve(
            held().finally(() => {
              queue.shift();
              queue[0]?.();
            }),
          );
        signal.addEventListener('abort', () => {
          if (queue.indexOf(grant) < 1) return;
          queue.splice(queue.indexOf(grant), 1);
          reject(new DOMException('aborted', 'AbortError'));
        });
        if (queue.push(grant) === 1) grant();
      }),
  };
}
