import type { CaseSession, CaseState } from '../../app/on-call/case-session.ts';
import type { Playground } from '../../app/playground.ts';
import { sortedJson } from '../../lessons/format/lesson-json.ts';
import { encodeResultLink, practiceResultOf } from '../../lessons/results/result-link.ts';
import { caseEntry, caseToResume, idsFinishedBy, savedCases, type SavedCase } from '../../lessons/work/saved-cases.ts';
import { reportResult } from './completions.ts';
import { followWork } from './page-work.ts';
import type { Opening } from './prepared-lesson.ts';

/**
 * Saves the attempt at a case that has just opened, until the returned function is called. `resumed` is the saved
 * attempt with which it opened, if any.
 */
export function recordCase(
  playground: Playground,
  { lesson, work, reopen }: Opening,
  { session, resumed }: { readonly session: CaseSession; readonly resumed: SavedCase | null },
): () => void {
  let lastSaved = resumed;
  /** Returns whether another tab, an import or a deletion has changed the attempt that this tab shows. */
  const isOutdated = (): boolean => {
    const shown = lastSaved;
    if (shown === null) return caseToResume(work.read(), lesson.id, session.plan) !== null;
    return !savedCases(work.read(), lesson.id, shown.alert).some(
      (saved) => saved.attemptId === shown.attemptId && sortedJson(saved) === sortedJson(shown),
    );
  };
  const save = (): void => {
    // An outdated attempt goes on as a new one, so that neither replaces the other.
    const attemptId = lastSaved === null || isOutdated() ? Date.now() : lastSaved.attemptId;
    lastSaved = caseEntry(lesson, session.plan.alert, { ...session.work, attemptId });
    work.save([lastSaved]);
  };
  const unsubscribe = session.store.subscribe((state, before) => {
    // A finished case is played to its end again whenever it is opened.
    if (resumed?.attempt.isOver === true) return;
    if (progressOf(state) !== progressOf(before)) save();
    if (state.outcome === null || before.outcome !== null) return;
    const result = practiceResultOf(lesson, session.work, '');
    const ids = session.isSolved ? idsFinishedBy(work.read(), lesson.id, session.plan) : [];
    work.save([
      { kind: 'result', link: encodeResultLink(result) },
      ...ids.map((id) => ({ kind: 'finished', id }) as const),
    ]);
    reportResult(playground, result);
  });
  // A case that plays in another tab changes every second, so this tab catches up only when it has the focus.
  const catchUp = (): void => (document.hasFocus() && isOutdated() ? reopen(playground) : undefined);
  followWork(playground, catchUp);
  return unsubscribe;
}

/** Returns a text that changes whenever the attempt is worth saving. */
function progressOf({ snapshot, hints, diagnosis, outcome }: CaseState): string {
  return JSON.stringify([snapshot.steps.length, Math.floor(snapshot.nowMs / 1000), hints, diagnosis, outcome === null]);
}
