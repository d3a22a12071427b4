import { expect, test } from 'vitest';
import { pacedFrames } from './paced-frames.ts';

/** A screen of sixty frames a second. */
function newScreen() {
  let asked: { readonly wallMs: number; readonly callback: (wallMs: number) => void } | null = null;
  let [nowMs, costMs] = [0, 0];
  const frames = pacedFrames({
    after: (wallMs, callback) => {
      asked = { wallMs, callback };
      return () => (asked = null);
    },
    measure: (tell) => tell(costMs),
  });
  /** So many frames of the screen pass; answers in how many the page drew, each time at that cost. */
  const pass = (count: number, eachMs: number): number => {
    let drawn = 0;
    costMs = eachMs;
    for (let i = 0; i < count; i++) {
      nowMs += 1000 / 60;
      if (asked === null || asked.wallMs > nowMs) continue;
      const { callback } = asked;
      asked = null;
      callback(nowMs);
      drawn++;
    }
    return drawn;
  };
  return { frames, pass };
}

test('a computer that is strained draws every other frame, and all again once it is not; one long frame is no strain', () => {
  const { frames, pass } = newScreen();
  const again = (): void => void frames.request(again);
  again();
  expect([pass(60, 3), pass(1, 900), pass(60, 3)]).toEqual([60, 1, 60]);
  pass(60, 14);
  expect(pass(60, 14)).toBe(30);
  pass(120, 3);
  expect(pass(60, 3)).toBe(60);
});

test.each([0, 1, 2])('work that comes in every third frame counts as a third, whichever it is (%i)', (heavy) => {
  const { frames, pass } = newScreen();
  const again = (): void => void frames.request(again);
  again();
  const drawn = Array.from({ length: 300 }, (_, i) => pass(1, i % 3 === heavy ? 16 : 1));
  expect(drawn).not.toContain(0);
});

test('all who asked share one frame, and there is none when they have called it off', () => {
  const { frames, pass } = newScreen();
  const called: string[] = [];
  frames.request(() => called.push('time'));
  frames.cancel(frames.request(() => called.push('gone')));
  frames.request(() => called.push('picture'));
  expect([pass(5, 1), called]).toEqual([1, ['time', 'picture']]);
  frames.cancel(frames.request(() => called.push('gone')));
  expect(pass(5, 1)).toBe(0);
});
