import { expect, test } from 'vitest';
import { createPlaygroundStore, setUiState } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import { answerOrder } from '../../lessons/answer-order.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import type { ScriptStep } from '../../lessons/format/lesson.ts';
import { captionsOf, parseClockUs, stepsAsShown, storyRangeOf, type PlayedStep } from './story.ts';

const text = (en: string) => ({ en, ko: en });
const SCRIPT: readonly PlayedStep[] = [
  { atUs: 2_000_000, step: { kind: 'action', at: {}, commands: [] } },
  {
    atUs: 3_000_000,
    step: { kind: 'question', at: {}, text: text('Lost?'), answers: ['Yes', 'No'].map(text), correct: 0 },
  },
];

test('a question appears with its choices in their own order, and then gives way to the narrator', () => {
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  store.setState({ story: { intro: null, captions: [{ atMs: 3000, text: text('') }] } });
  expect(captionsOf(store.getState(), SCRIPT).map((one) => one.text)).toEqual(['Lost?\n○ Yes    ○ No', '']);
});

test('the answers of a built-in lesson are shuffled as on its page, and those of a teacher are not', () => {
  const lesson = required(lessonOf('preferred-leaders'), 'a lesson');
  const answersOf = (steps: readonly ScriptStep[]) => steps.find((step) => step.kind === 'question')?.answers ?? [];
  const shown = (id: string, seed: number) =>
    answersOf(stepsAsShown({ lesson: { ...lesson, id }, seed, stepsUs: [] }).map(({ step }) => step));
  const written = answersOf(lesson.script ?? []);
  for (const seed of [1, 2, 3, 4]) {
    expect(shown(lesson.id, seed)).toEqual(answerOrder({ lesson, seed }, 3).map((i) => written[i]));
    expect(shown('own-copy', seed)).toEqual(written);
  }
});

test('a story goes on after its last step, except in a lesson', () => {
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  expect(storyRangeOf(store.getState(), SCRIPT, { openMs: 1000 })).toEqual({ fromUs: 1_000_000, untilUs: 8_000_000 });
  setUiState(store, { lesson: 'own' });
  expect(storyRangeOf(store.getState(), SCRIPT, { openMs: 1000 })?.untilUs).toBe(3_000_000);
});

test('a time is typed as seconds or as on the timeline', () => {
  expect(['26', ' 01:02.5', '1:00:00', '', '-1', '1e3'].map(parseClockUs)).toEqual([
    26e6,
    62.5e6,
    3600e6,
    NaN,
    NaN,
    NaN,
  ]);
});
