import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { connectToParent } from './connect-to-parent.ts';
import { download, setRetryPrompt } from './download.ts';
import { RetriedWorker } from './retried-worker.ts';
import { DOWNLOAD_FAILED, RETRY_DOWNLOADS, WORKER_STARTED } from './worker-signals.ts';

afterEach(() => setRetryPrompt(null));

const settle = () => new Promise((resolve) => setImmediate(resolve));

class FakeWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onerror: ((event: object) => void) | null = null;
  readonly received: unknown[] = [];
  readonly terminate = vi.fn<() => void>();

  postMessage(message: unknown): void {
    this.received.push(message);
  }
}

function start() {
  const retries: (() => void)[] = [];
  setRetryPrompt(() => new Promise((resolve) => void retries.push(resolve)));
  const spawned: FakeWorker[] = [];
  const worker = new RetriedWorker(() => spawned[spawned.push(new FakeWorker()) - 1] as unknown as Worker);
  const pressRetry = (): Promise<unknown> => {
    for (const retry of retries.splice(0)) retry();
    return settle();
  };
  return { worker, spawned, retries, pressRetry };
}

test('every message arrives once and in order, however often the script fails to load', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(fc.constantFrom('post', 'fail', 'retry', 'start')), async (steps) => {
      const { worker, spawned, pressRetry } = start();
      const posted: number[] = [];
      let state: 'loading' | 'failed' | 'started' = 'loading';
      for (const step of [...steps, 'retry', 'start']) {
        if (step === 'post') worker.postMessage(posted.push(posted.length) - 1);
        else if (step === 'retry' && state === 'failed') [state] = ['loading', await pressRetry()];
        else if (step === 'fail' && state === 'loading') [state] = ['failed', spawned.at(-1)?.onerror?.({})];
        else if (step === 'start' && state === 'loading')
          [state] = ['started', spawned.at(-1)?.onmessage?.({ data: WORKER_STARTED })];
      }
      expect(spawned.map(({ received }) => received)).toEqual([...spawned.slice(1).map(() => []), posted]);
    }),
  );
});

test('an exception in the script is a crash, which Retry would not cure', () => {
  const { worker, spawned, retries } = start();
  worker.onerror = vi.fn<(event: ErrorEvent) => void>();
  spawned[0]?.onerror?.({ message: 'no such luck' });
  expect(worker.onerror).toHaveBeenCalledWith({ message: 'no such luck' });
  expect(retries).toEqual([]);
});

test('Retry does not start a Worker that was terminated meanwhile', async () => {
  const { worker, spawned, pressRetry } = start();
  spawned[0]?.onerror?.({});
  worker.terminate();
  await pressRetry();
  expect(spawned).toHaveLength(1);
});

test('the parent passes Retry on to a Worker, and keeps the signals from its listener', async () => {
  const { worker, spawned, pressRetry } = start();
  const heard: unknown[] = [];
  worker.onmessage = ({ data }) => void heard.push(data);
  for (const data of [WORKER_STARTED, `${DOWNLOAD_FAILED}offline`, 'result']) spawned[0]?.onmessage?.({ data });
  expect(spawned[0]?.received).toEqual([]);
  await pressRetry();
  expect([heard, spawned[0]?.received]).toEqual([['result'], [RETRY_DOWNLOADS]]);
});

test('a download in a Worker reports each failure, and continues after Retry', async () => {
  const scope = Object.assign(new EventTarget(), { postMessage: vi.fn<(message: string) => void>() });
  connectToParent(scope as never);
  const onMessage = vi.fn<() => void>();
  scope.addEventListener('message', onMessage);
  const load = vi.fn<() => Promise<string>>().mockRejectedValueOnce('offline').mockResolvedValue('code');
  const loading = download(load);
  await settle();
  expect(load).toHaveBeenCalledOnce();
  scope.dispatchEvent(new MessageEvent('message', { data: RETRY_DOWNLOADS }));
  expect(await loading).toBe('code');
  expect(scope.postMessage.mock.calls).toEqual([[WORKER_STARTED], [`${DOWNLOAD_FAILED}offline`]]);
  expect(onMessage).not.toHaveBeenCalled();
});
