import { expect, test, vi } from 'vitest';

/** Mock codecs that never finish loading. */
vi.mock('../compression/loaded-codecs.ts', () => new Promise(() => undefined));

test('the lesson Worker listens before its codecs load, so that no message is lost', async () => {
  await import('../../app/lessons/lesson-worker.ts');
  expect(globalThis.onmessage).toBeTypeOf('function');
});
