import type { Browser, CDPSession } from '@playwright/test';

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
  readonly embedderHeapUsedSize: number;
}

/** Returns the total of JavaScript objects, buffers and embedder memory (DOM nodes, styles and shaped text). */
export function bytesOf({ usedSize, backingStorageSize, embedderHeapUsedSize }: HeapUsage): number {
  return usedSize + backingStorageSize + embedderHeapUsedSize;
}

/** Returns each Worker's retained bytes after garbage collection, by name. */
export async function workerHeaps(browser: Browser): Promise<ReadonlyMap<string, number>> {
  const devtools = await browser.newBrowserCDPSession();
  const { targetInfos } = await devtools.send('Target.getTargets');
  const heaps = new Map<string, number>();
  for (const { targetId, title } of targetInfos.filter(({ type }) => type === 'worker')) {
    const { sessionId } = await devtools.send('Target.attachToTarget', { targetId, flatten: false });
    await sendToWorker(devtools, sessionId, 'HeapProfiler.collectGarbage');
    heaps.set(title, bytesOf(await sendToWorker<HeapUsage>(devtools, sessionId, 'Runtime.getHeapUsage')));
  }
  await devtools.detach();
  return heaps;
}

/**
 * Sends a DevTools command to a Worker through the browser's session, since Playwright has no Worker sessions. Calls
 * must not overlap.
 */
function sendToWorker<Result>(devtools: CDPSession, sessionId: string, method: string): Promise<Result> {
  return new Promise((resolve, reject) => {
    const onReply = ({ message }: { readonly message: string }): void => {
      const reply = JSON.parse(message) as {
        readonly id?: number;
        readonly result: Result;
        readonly error?: { readonly message: string };
      };
      if (reply.id === undefined) return;
      devtools.off('Target.receivedMessageFromTarget', onReply);
      if (reply.error === undefined) resolve(reply.result);
      else reject(new Error(`${method}: ${reply.error.message}`));
    };
    devtools.on('Target.receivedMessageFromTarget', onReply);
    devtools
      .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
      .catch(reject);
  });
}
