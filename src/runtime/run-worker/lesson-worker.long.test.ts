import { expect, test, vi } from 'vitest';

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
  await import('../../app/lessons/lesson-worker.ts');
  await serviceRequested;
  expect(globalThis.onmessage).toBeTypeOf('function');
});
