import type { Browser, CDPSession } from '@playwright/test';

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
  readonly embedderHeapUsedSize: number;
}

/** Objects, buffers, and what the browser keeps on their behalf: nodes, styles, shaped text. */
export function bytesOf({ usedSize, backingStorageSize, embedderHeapUsedSize }: HeapUsage): number {
  return usedSize + backingStorageSize + embedderHeapUsedSize;
}

/** Bytes that each Worker of the browser holds, its garbage collected; by its name. */
export async function workerHeaps(browser: Browser): Promise<ReadonlyMap<string, number>> {
  const devtools = await browser.newBrowserCDPSession();
  const { targetInfos } = await devtools.send('Target.getTargets');
  const heaps = new Map<string, number>();
  for (const { targetId, title } of targetInfos.filter(({ type }) => type === 'worker')) {
    const { sessionId } = await devtools.send('Target.attachToTarget', { targetId, flatten: false });
    await ask(devtools, sessionId, 'HeapProfiler.collectGarbage');
    heaps.set(title, bytesOf(await ask<HeapUsage>(devtools, sessionId, 'Runtime.getHeapUsage')));
  }
  await devtools.detach();
  return heaps;
}

/** Playwright has no session for a Worker, so the browser's own passes the question on. One at a time. */
function ask<Result>(devtools: CDPSession, sessionId: string, method: string): Promise<Result> {
  return new Promise((resolve, reject) => {
    const hear = ({ message }: { readonly message: string }): void => {
      const reply = JSON.parse(message) as {
        readonly id?: number;
        readonly result: Result;
        readonly error?: { readonly message: string };
      };
      if (reply.id === undefined) return;
      devtools.off('Target.receivedMessageFromTarget', hear);
      if (reply.error === undefined) resolve(reply.result);
      else reject(new Error(`${method}: ${reply.error.message}`));
    };
    devtools.on('Target.receivedMessageFromTarget', hear);
    devtools
      .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
      .catch(reject);
  });
}
