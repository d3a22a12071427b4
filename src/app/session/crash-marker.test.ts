import { expect, test } from 'vitest';
import { watchForCrash } from './crash-marker.ts';

function browser() {
  const items = new Map<string, string>();
  const localStorage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  };
  return () => Object.assign(new EventTarget(), { localStorage }) as unknown as Window;
}

test('reports a crash only if the previous page did not unload', () => {
  const newPage = browser();
  const first = newPage();
  expect(watchForCrash(first)).toBe(false);
  first.dispatchEvent(new Event('pagehide'));
  expect(watchForCrash(newPage())).toBe(false);
  expect(watchForCrash(newPage())).toBe(true);
});

test('reports no crash if the browser blocks storage', () => {
  const page = Object.defineProperty(new EventTarget(), 'localStorage', {
    get() {
      throw new DOMException('denied', 'SecurityError');
    },
  });
  expect(watchForCrash(page as Window)).toBe(false);
});
