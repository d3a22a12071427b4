import type { Lesson } from './format/lesson.ts';
import { textsOf, type LessonText } from './texts.ts';

/** One thing at a time, as a teacher steps through it with the arrow keys. */
export type Step =
  | { readonly kind: 'situation' | 'explanation'; readonly text: LessonText; readonly index: number }
  | { readonly kind: 'prediction' | 'task' | 'reply' | 'remember' };

/** `before`: nothing moves yet. `doing`: the learner acts. `after`: the goals are reached. */
export type Part = 'before' | 'doing' | 'after';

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

export function partOf({ kind }: Step): Part {
  return kind === 'situation' || kind === 'prediction' ? 'before' : kind === 'task' ? 'doing' : 'after';
}
