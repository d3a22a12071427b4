import type { Lesson } from './format/lesson.ts';
import { textsOf, type LessonText } from './texts.ts';

/** One step of a lesson, which the arrow keys move through. */
export type Step =
  | { readonly kind: 'situation' | 'explanation'; readonly text: LessonText; readonly index: number }
  | { readonly kind: 'prediction' | 'task' | 'reply' | 'remember' };

/** `before`: the run is paused. `doing`: the learner works on the task. `after`: the goals are reached. */
export type LessonPhase = 'before' | 'doing' | 'after';

export function stepsOf(lesson: Lesson): readonly Step[] {
  const texts = textsOf(lesson);
  const statements = (kind: 'situation' | 'explanation'): readonly Step[] =>
    texts.filter(({ place }) => place.startsWith(kind)).map((text, index) => ({ kind, text, index }));
  return [
    ...statements('situation'),
    { kind: 'prediction' },
    { kind: 'task' },
    { kind: 'reply' },
    ...statements('explanation'),
    { kind: 'remember' },
  ];
}

export function phaseOfStep({ kind }: Step): LessonPhase {
  return kind === 'situation' || kind === 'prediction' ? 'before' : kind === 'task' ? 'doing' : 'after';
}
