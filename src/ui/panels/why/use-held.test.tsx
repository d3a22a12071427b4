// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import type { SampleClock } from '../../context/use-sampled.ts';
import { useHeld } from './use-held.ts';

function Shown({ offset, ...clock }: SampleClock & { readonly offset: number }) {
  return useHeld({ offset }, clock).offset;
}

test('holds a value for its reading time during playback and is exact when paused', () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const container = document.createElement('div');
  const root = createRoot(container);
  const show = (offset: number, second: number | null, speed = 1): string | null => {
    act(() => root.render(<Shown offset={offset} second={second} speed={speed} />));
    return container.textContent;
  };
  expect([show(1, 10), show(2, 11), show(3, 13), show(3, 14)]).toEqual(['1', '1', '1', '3']);
  expect([show(3, 18), show(4, 18), show(5, 19)]).toEqual(['3', '4', '4']);
  expect([show(5, null), show(6, null)]).toEqual(['5', '6']);
  expect([show(6, 30), show(7, 33), show(7, 34)]).toEqual(['6', '6', '7']);
  // At ten minutes the actual speed drops, which changes the second that a time maps to.
  expect([show(8, 60, 10), show(9, 86, 7), show(9, 101, 6), show(9, 104, 6)]).toEqual(['8', '8', '8', '9']);
  act(() => root.unmount());
});
