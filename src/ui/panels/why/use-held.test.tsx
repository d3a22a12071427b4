// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
import { HOLD_MS, useHeld } from './use-held.ts';

function Shown({ offset, time }: { readonly offset: number; readonly time: 'playing' | 'still' }) {
  return useHeld({ offset }, time).offset;
}

test('[R15] while the run plays, what is told stays until it is read; paused, it is exact', () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  vi.useFakeTimers();
  const container = document.createElement('div');
  const root = createRoot(container);
  const show = (offset: number, time: 'playing' | 'still'): string | null => {
    act(() => root.render(<Shown offset={offset} time={time} />));
    return container.textContent;
  };
  const wait = (): void => act(() => void vi.advanceTimersByTime(HOLD_MS));
  expect([1, 2, 3].map((offset) => show(offset, 'playing'))).toEqual(['1', '1', '1']);
  wait();
  expect(container.textContent).toBe('3');
  wait();
  expect([3, 4, 5].map((offset) => show(offset, 'playing'))).toEqual(['3', '4', '4']);
  expect([5, 6].map((offset) => show(offset, 'still'))).toEqual(['5', '6']);
  act(() => root.unmount());
  vi.useRealTimers();
});
