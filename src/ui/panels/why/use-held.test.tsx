// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { useHeld } from './use-held.ts';

function Shown({ offset, second }: { readonly offset: number; readonly second: number | null }) {
  return useHeld({ offset }, second).offset;
}

test('[R15] while the run plays, what is told stays until it is read; paused, it is exact', () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const container = document.createElement('div');
  const root = createRoot(container);
  const show = (offset: number, second: number | null): string | null => {
    act(() => root.render(<Shown offset={offset} second={second} />));
    return container.textContent;
  };
  expect([show(1, 10), show(2, 11), show(3, 13), show(3, 14)]).toEqual(['1', '1', '1', '3']);
  expect([show(3, 18), show(4, 18), show(5, 19)]).toEqual(['3', '4', '4']);
  expect([show(5, null), show(6, null)]).toEqual(['5', '6']);
  expect([show(6, 30), show(7, 33), show(7, 34)]).toEqual(['6', '6', '7']);
  act(() => root.unmount());
});
