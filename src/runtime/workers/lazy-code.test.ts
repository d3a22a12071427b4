import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { lazyCode, withLazyCode } from './lazy-code.ts';

test('messages keep their order and find their code loaded, whenever the downloads finish', async () => {
  await fc.assert(
    fc.property(fc.scheduler(), fc.array(fc.subarray([0, 1, 2])), async (scheduler, messages) => {
      const codes = [0, 1, 2].map((id) => lazyCode(() => scheduler.schedule(Promise.resolve(id))));
      const neededBy = (message: number[]) => codes.filter((_, id) => message.includes(id));
      const receive = vi.fn<(message: number[]) => void>();
      const handled: unknown[] = [];
      withLazyCode(
        {
          post: () => undefined,
          close: () => undefined,
          onMessage: (handle) => void receive.mockImplementation(handle),
        },
        neededBy,
        (error) => handled.push(error),
      ).onMessage((message) => handled.push(neededBy(message).map((code) => code.get())));
      scheduler.scheduleSequence(messages.map((message) => async () => receive(message)));
      await scheduler.waitIdle();
      await new Promise((resolve) => setImmediate(resolve));
      expect(handled).toEqual(messages);
    }),
  );
});

test('an independent message does not wait for the download of an earlier one', () => {
  const slow = lazyCode(() => new Promise(() => undefined));
  const handled: unknown[] = [];
  withLazyCode<never, string>(
    {
      post: () => undefined,
      close: () => undefined,
      onMessage: (handle) => ['panel', 'stage'].forEach((message) => handle(message)),
    },
    (message) => (message === 'panel' ? [slow] : null),
    (error) => handled.push(error),
  ).onMessage((message) => handled.push(message));
  expect(handled).toEqual(['stage']);
});
