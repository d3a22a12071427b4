import { useState, useEffect } from 'react';
import { withLessonWorker, failureOf, type LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import type { LessonError } from '../../lessons/check-lesson.ts';
import { hasTask, lessonJson } from '../../lessons/format/lesson-json.ts';
import type { Lesson, ScriptStep } from '../../lessons/format/lesson.ts';
import { parseLesson } from '../../lessons/parse-lesson.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { isUnwritten } from '../../lessons/authoring/draft-text.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

type Strings = PanelDictionary['script'];

/** What the teacher is told before sharing. With an error, there is no link. */
export interface DraftCheck {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

export function hasBlankText(step: ScriptStep): boolean {
  return step.kind !== 'action' && [step.text, ...(step.kind === 'question' ? step.answers : [])].some(isUnwritten);
}

/** Returns what keeps a draft from being a valid lesson file. */
export function problemsOfForm(draft: Lesson, strings: Strings): readonly string[] {
  const { script = [], title } = draft;
  const problems = [
    ...(isUnwritten(title) ? [strings.noTitle] : []),
    ...(script.length === 0 && !hasTask(draft) ? [strings.isEmpty] : []),
    ...script.flatMap((step, i) => (hasBlankText(step) ? [strings.badStep(i + 1)] : [])),
  ];
  const parsed = parseLesson(lessonJson(finishedLesson(draft)));
  return problems.length > 0 || parsed.ok ? problems : parsed.problems.map(({ place, reason }) => `${place} ${reason}`);
}

/** Checks drafts by playing each with its solution, and with nothing. Returns null until that is done. */
export function useDraftChecks(drafts: readonly Lesson[]): readonly DraftCheck[] | null {
  const { script } = usePanelStrings();
  const [checked, setChecked] = useState<{
    readonly drafts: readonly Lesson[];
    readonly checks: readonly DraftCheck[];
  } | null>(null);
  useEffect(() => {
    const controller = new AbortController();
    void withLessonWorker(
      (worker) => Promise.all(drafts.map((draft) => check(worker, draft, script))),
      controller.signal,
    )
      .catch((error: unknown) => drafts.map(() => ({ errors: [failureOf(error).reason], warnings: [] })))
      .then((checks) => setChecked({ drafts, checks }));
    return () => controller.abort();
  }, [drafts, script]);
  return checked?.drafts === drafts ? checked.checks : null;
}

async function check(worker: LessonWorker, draft: Lesson, strings: Strings): Promise<DraftCheck> {
  const errors = problemsOfForm(draft, strings);
  if (errors.length > 0) return { errors, warnings: [] };
  const { problems } = await worker.call('check', {
    lesson: finishedLesson(draft),
    seed: draft.run.seed,
    depth: 'basic',
  });
  const isError = ({ place }: LessonError): boolean =>
    /^(script|run\.|task\.(allowed|par|goals\[\d\])$)/.test(place) && place !== 'run.commands';
  const say = (those: readonly LessonError[]): readonly string[] => [
    ...new Set(those.map((one) => sentenceOf(one, draft, strings))),
  ];
  return { errors: say(problems.filter(isError)), warnings: say(problems.filter((one) => !isError(one))) };
}

function sentenceOf({ place, reason }: LessonError, { solution }: Lesson, strings: Strings): string {
  const number = Number(/\d+/.exec(place)?.[0]) + 1;
  const sentences: Readonly<Record<string, string>> = {
    'script[]': strings.badStep(number),
    'task.goals[]': solution.length === 0 ? strings.noSolution : strings.missed(number),
    'task.goals[].when': strings.idle(number),
    'task.allowed': strings.forbidden,
  };
  return sentences[place.replace(/\d+/, '')] ?? `${place} ${reason}`;
}
