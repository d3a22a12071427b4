import { expect, test, vi } from 'vitest';

/** Codecs that take for ever to load. */
vi.mock('../compression/loaded-codecs.ts', () => new Promise(() => undefined));

test('the Worker that checks a lesson listens before its codecs are there: what a Worker is told earlier is lost', async () => {
  await import('../../app/lessons/lesson-worker.ts');
  expect(globalThis.onmessage).toBeTypeOf('function');
});
