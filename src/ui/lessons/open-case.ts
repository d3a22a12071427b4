import type { LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { CaseSnapshot } from '../../app/on-call/case-service.ts';
import { CaseSession, type CaseState, type CaseWork } from '../../app/on-call/case-session.ts';
import { DebriefStage } from '../../app/debrief/debrief-stage.ts';
import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { progressIdOf, unsolvedCauses, type CaseKey } from '../../lessons/on-call/seeds.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { cases } from './case-store.ts';
import { guideOf } from './guide.ts';
import { saveCase } from './saved-case.ts';
import { recordResult } from './record-results.ts';
import { practiceResultOf } from '../../lessons/results/result-link.ts';

export interface PlayedCase {
  readonly lesson: Lesson;
  readonly key: CaseKey;
  readonly work: CaseWork;
  readonly worker: LessonWorker;
  readonly snapshot: CaseSnapshot;
  readonly warning: 'caseNotRestored' | 'caseFromOtherEngine' | null;
}

let openedCount = 0;

/** Shows a case that its Worker has played to the opening. The page must have begun to open the idle cluster. */
export function beginCase(playground: Playground, { lesson, warning, ...played }: PlayedCase): void {
  const warn = (about: NonNullable<PlayedCase['warning']> | 'caseNotSaved'): void => {
    const text = stringsOf(playground.store.getState().preferences.language)?.lessons[about];
    if (text !== undefined) showNotice({ kind: 'warning', text });
  };
  if (warning !== null) warn(warning);
  const session = new CaseSession({ ...played, sleep });
  const open = { id: ++openedCount, lesson, session, stage: null };
  cases.setState({ open });
  setUiState(playground.store, { lesson: lesson.id, onCall: 'investigation', level: 'simple' });
  let isSaving = true;
  const stopFollowing = session.store.subscribe((state, before) => {
    if (isSaving && progressOf(state) !== progressOf(before)) {
      isSaving = saveCase(lesson.id, played.key.alert, session.work);
      if (!isSaving) warn('caseNotSaved');
    }
    if (state.outcome === null || before.outcome !== null) return;
    const stage = new DebriefStage(playground, session.plan, state.outcome.scenario);
    cases.setState({ open: { ...open, stage } });
    void stage.show(state.outcome.alertMs);
    // A finished case is played to its end again whenever it is opened.
    if (!played.work.attempt.isOver) recordResult(playground, practiceResultOf(lesson, session.work, ''));
    if (session.isSolved) markSolved(playground, lesson, session);
  });
  const unsubscribe = playground.store.subscribe(({ uiState }) => {
    if (uiState.onCall !== null) return;
    unsubscribe();
    stopFollowing();
    played.worker.terminate();
    cases.setState({ open: null });
  });
}

/** Returns a text that changes whenever the attempt is worth saving. */
function progressOf({ snapshot, hints, diagnosis, outcome }: CaseState): string {
  return JSON.stringify([snapshot.steps.length, Math.floor(snapshot.nowMs / 1000), hints, diagnosis, outcome === null]);
}

function markSolved(playground: Playground, lesson: Lesson, { plan }: CaseSession): void {
  const guide = guideOf(playground);
  guide.markFinished([progressIdOf(plan.causeId)]);
  if (unsolvedCauses(plan.alert, guide.store.getState().finished).length === 0) guide.markFinished([lesson.id]);
}

/** Also waits for a frame, so that no time passes while the tab is hidden. */
async function sleep(ms: number): Promise<void> {
  await Promise.all([new Promise((resolve) => void setTimeout(resolve, ms)), new Promise(requestAnimationFrame)]);
}
