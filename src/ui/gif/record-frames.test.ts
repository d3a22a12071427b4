import { expect, test } from 'vitest';
import { recordFrames } from './record-frames.ts';
import type { TimedCaption } from './story.ts';

/** Records a run at 1×, and returns each frame's time, text and duration. */
async function record(untilUs: number, captions: readonly TimedCaption[], narrate = (_atUs: number) => '') {
  let nowUs = 0;
  const frames: (readonly [number, string, number])[] = [];
  const reachedUs = await recordFrames(
    {
      seek: (atUs) => Promise.resolve(narrate((nowUs = atUs))),
      draw: (text) => Promise.resolve([nowUs, text] as const),
      isQuiet: () => false,
      timeAfter: (playedMs) => nowUs + playedMs * 1000,
    },
    { fromUs: 0, untilUs, captions },
    (frame, durationMs) => Promise.resolve(frames.push([...frame, durationMs])),
  );
  return { frames, reachedUs };
}

test('each caption of an instant holds the frame of that instant for its reading time', async () => {
  const [english, korean] = ['a'.repeat(40), '가'.repeat(40)];
  const captions = [english, korean, ''].map((text) => ({ atUs: 30_000, text }));
  expect((await record(100_000, captions, () => 'Narrated.')).frames).toEqual([
    [0, 'Narrated.', 1500],
    [30_000, english, 2000],
    [30_000, korean, 4000],
    [100_000, 'Narrated.', 2100],
  ]);
});

test('a countdown in the narrator’s sentence does not stop the motion', async () => {
  const { frames } = await record(300_000, [], (atUs) => (atUs < 300_000 ? `In ${3 - atUs / 100_000} s.` : 'Now.'));
  expect(frames.map((frame) => frame[2])).toEqual([100, 100, 1300, 2100]);
});

test('a long range ends after three minutes of motion', async () => {
  expect((await record(600_000_000, [])).reachedUs).toBe(180_000_000);
});
