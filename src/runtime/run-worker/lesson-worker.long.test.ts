import { expect, test, vi } from 'vitest';
import { WORKER_STARTED } from '../../downloads/worker-signals.ts';

/** Mock codecs that never finish loading. */
vi.mock('../compression/loaded-codecs.ts', () => new Promise(() => undefined));

test('the lesson Worker listens before its codecs load, so that no message is lost', async () => {
  // The real service would go on importing its modules after the test has ended.
  const serviceRequested = new Promise<void>((resolve) => {
    vi.doMock('../../app/lessons/lesson-service.ts', () => {
      resolve();
      return new Promise(() => undefined);
    });
  });
  const postMessage = vi.fn<(message: string) => void>();
  vi.stubGlobal('self', Object.assign(new EventTarget(), { postMessage }));
  await import('../../app/lessons/lesson-worker.ts');
  await serviceRequested;
  expect(globalThis.onmessage).toBeTypeOf('function');
  expect(postMessage).toHaveBeenCalledExactlyOnceWith(WORKER_STARTED);
});
