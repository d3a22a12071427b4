// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SentCommands } from './sent.ts';
import { DEBOUNCE_MS, StepSlider } from './StepSlider.tsx';

const STEPS = [0, 10, 20, 30];

/** Renders a slider at 0 and returns its committed values and helpers to move it. */
function slider(run: 'takes' | 'refuses' = 'takes', { isMixed = false } = {}) {
  const entry: number[] = [];
  const container = document.createElement('div');
  const onChange = (value: number): SentCommands => {
    entry.push(value);
    return { isTaken: Promise.resolve(run === 'takes') };
  };
  act(() =>
    createRoot(container).render(
      <StepSlider label="Records" value={0} steps={STEPS} isMixed={isMixed} onChange={onChange} />,
    ),
  );
  const input = container.querySelector('input');
  const fire = (type: string): void => act(() => void input?.dispatchEvent(new Event(type, { bubbles: true })));
  const moveTo = (step: number): void => {
    // Bypass React's setter, which would treat the value as unchanged.
    Reflect.set(HTMLInputElement.prototype, 'value', String(step), input);
    fire('input');
  };
  return { submitted: entry, fire, moveTo, shown: () => container.querySelector('output')?.textContent };
}

const rest = (): void => act(() => void vi.advanceTimersByTime(DEBOUNCE_MS));

beforeEach(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  vi.useFakeTimers();
});
afterEach(() => void vi.useRealTimers());

test('commits only the value at which the slider stops', () => {
  const { submitted: entry, moveTo } = slider();
  for (const step of [1, 2, 3]) moveTo(step);
  expect(entry).toEqual([]);
  rest();
  expect(entry).toEqual([30]);
});

test('commits nothing while the pointer holds it', () => {
  const { submitted, fire, moveTo } = slider();
  fire('pointerdown');
  moveTo(1);
  rest();
  moveTo(2);
  fire('pointerup');
  expect(submitted).toEqual([20]);
});

test.each(['focusout', 'pointerup'])('commits a pending value once on %s', (leaving) => {
  const { submitted: entry, fire, moveTo } = slider();
  moveTo(2);
  fire(leaving);
  expect(entry).toEqual([20]);
  fire(leaving);
  rest();
  expect(entry).toEqual([20]);
});

test('commits nothing when the slider returns to its last committed value', () => {
  const { submitted: entry, moveTo, shown } = slider();
  const sweep = (...steps: readonly number[]): void => {
    steps.forEach((step) => moveTo(step));
    rest();
  };
  sweep(1, 0);
  expect(entry).toEqual([]);
  sweep(2);
  sweep(3, 2);
  expect([entry, shown()]).toEqual([[20], '20']);
  sweep(0);
  expect(entry).toEqual([20, 0]);
});

test('commits an unchanged value if it represents mixed values', () => {
  const { submitted: entry, moveTo } = slider('takes', { isMixed: true });
  moveTo(1);
  moveTo(0);
  rest();
  expect(entry).toEqual([0]);
});

test.each([
  ['refuses', '0', [20, 20]],
  ['takes', '20', [20]],
] as const)('when the run %s a value, the slider shows %s', async (run, text, all) => {
  const { submitted: entry, moveTo, shown } = slider(run);
  moveTo(2);
  await act(() => vi.advanceTimersByTimeAsync(DEBOUNCE_MS));
  expect(shown()).toBe(text);
  moveTo(1);
  moveTo(2);
  await act(() => vi.advanceTimersByTimeAsync(DEBOUNCE_MS));
  expect(entry).toEqual(all);
});
