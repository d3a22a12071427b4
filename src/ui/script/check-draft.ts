import { useState, useEffect } from 'react';
import { withLessonWorker, failureOf, type LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { Language } from '../../engine/kernel/language.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { explainFindings, problemsOfForm, type DraftCheck } from './explain-findings.ts';

/** Checks drafts by playing each with its solution, and with nothing. Returns null until that is done. */
export function useDraftChecks(drafts: readonly Lesson[]): readonly DraftCheck[] | null {
  const { script } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const [checked, setChecked] = useState<{
    readonly drafts: readonly Lesson[];
    readonly checks: readonly DraftCheck[];
  } | null>(null);
  useEffect(() => {
    const controller = new AbortController();
    void withLessonWorker(
      (worker) => Promise.all(drafts.map((draft) => checkDraft(worker, draft, script, language))),
      controller.signal,
    )
      .catch((error: unknown) =>
        drafts.map(() => ({ errors: [script.cannotPlay(failureOf(error).reason)], warnings: [] })),
      )
      .then((checks) => setChecked({ drafts, checks }));
    return () => controller.abort();
  }, [drafts, script, language]);
  return checked?.drafts === drafts ? checked.checks : null;
}

export async function checkDraft(
  worker: LessonWorker,
  draft: Lesson,
  strings: PanelDictionary['script'],
  language: Language,
): Promise<DraftCheck> {
  const errors = problemsOfForm(draft, strings);
  if (errors.length > 0) return { errors, warnings: [] };
  const { outcomes } = await worker.call('playDraft', draft);
  const broken = outcomes.flatMap(({ ok }, i) => (ok ? [] : strings.badStep(i + 1)));
  if (broken.length > 0) return { errors: broken, warnings: [] };
  return explainFindings(draft, await worker.call('review', { draft, purpose: 'sharing' }), strings, language);
}
