import type { Lesson } from './format/lesson.ts';
import { textsOf, type LessonText } from './texts.ts';
import { hasPrediction, hasTask } from './format/lesson-json.ts';

/** One step of a lesson, which the arrow keys move through. */
export type Step =
  | { readonly kind: 'situation' | 'explanation'; readonly text: LessonText; readonly index: number }
  /** `briefing` shows the task while the run is paused, in a lesson that has no prediction. */
  | { readonly kind: 'script' | 'briefing' | 'prediction' | 'task' | 'reply' | 'remember' };

/** `watching`: the script plays. `before`: the run is paused. `doing`: the learner works on the task. `after`: the goals are reached. */
export type LessonPhase = 'watching' | 'before' | 'doing' | 'after';

export function stepsOf(lesson: Lesson): readonly Step[] {
  const texts = textsOf(lesson);
  const statements = (kind: 'situation' | 'explanation'): readonly Step[] =>
    texts.filter(({ place }) => place.startsWith(kind)).map((text, index) => ({ kind, text, index }));
  const aroundTask = hasPrediction(lesson)
    ? (['prediction', 'task', 'reply'] as const)
    : (['briefing', 'task'] as const);
  return [
    ...((lesson.script ?? []).length > 0 ? [{ kind: 'script' } as const] : []),
    ...statements('situation'),
    ...(hasTask(lesson) ? aroundTask.map((kind) => ({ kind })) : []),
    // The outcome gets a page of its own before a replay takes it off the stage.
    ...(!hasPrediction(lesson) && lesson.explanation[0]?.replay !== undefined ? [{ kind: 'reply' } as const] : []),
    ...statements('explanation'),
    { kind: 'remember' },
  ];
}

export function phaseOfStep({ kind }: Step): LessonPhase {
  if (kind === 'script') return 'watching';
  return kind === 'situation' || kind === 'prediction' || kind === 'briefing'
    ? 'before'
    : kind === 'task'
      ? 'doing'
      : 'after';
}
