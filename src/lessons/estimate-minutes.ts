import type { LocalizedText } from '../engine/kernel/language.ts';
import type { Lesson } from './format/lesson.ts';
import { kindOf } from './kind.ts';
import { textsOf } from './texts.ts';

const WORDS_PER_MINUTE = 180;

/** Estimates a lesson's duration: the time to read its English text, and an allowance for its task. */
export function estimateMinutes(lesson: Lesson): number {
  const text = mainTexts(lesson)
    .map(({ en }) => en)
    .join(' ');
  return text.replaceAll(/\{[^{}]*\}/g, '0').split(/\s+/).length / WORDS_PER_MINUTE + kindOf(lesson).taskMinutes;
}

/** Returns the texts that every learner sees, which leaves out hints, replies to answers and folded notes. */
export function mainTexts(lesson: Lesson): readonly LocalizedText[] {
  return [
    ...textsOf(lesson).flatMap(({ place, words }) => (/hints|reply|simplified/.test(place) ? [] : [words])),
    ...(lesson.script ?? []).flatMap((step) => (step.kind === 'action' ? [] : [step.text])),
    ...kindOf(lesson).ownTexts,
  ];
}
