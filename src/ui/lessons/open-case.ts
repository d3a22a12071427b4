import type { LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { CaseSnapshot } from '../../app/on-call/case-service.ts';
import { CaseSession, type CaseWork } from '../../app/on-call/case-session.ts';
import { DebriefStage } from '../../app/debrief/debrief-stage.ts';
import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { CaseKey } from '../../lessons/on-call/seeds.ts';
import type { SavedCase } from '../../lessons/work/saved-cases.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { cases } from './case-store.ts';
import type { Opening } from './prepared-lesson.ts';
import { recordCase } from './record-case.ts';

interface PlayedCase {
  readonly key: CaseKey;
  readonly work: CaseWork;
  /** The saved attempt from which `work` comes, if any. */
  readonly saved: SavedCase | null;
  readonly worker: LessonWorker;
  readonly snapshot: CaseSnapshot;
  readonly warning: 'caseNotRestored' | 'caseFromOtherEngine' | null;
}

let openedCount = 0;

/** Shows a case that its Worker has played to the opening. The page must have begun to open the idle cluster. */
export function beginCase(playground: Playground, opening: Opening, { warning, saved, ...played }: PlayedCase): void {
  const { lesson } = opening;
  const strings = stringsOf(playground.store.getState().preferences.language)?.lessons;
  if (warning !== null && strings !== undefined) showNotice({ kind: 'warning', text: strings[warning] });
  const session = new CaseSession({ ...played, sleep });
  const open = { id: ++openedCount, lesson, session, stage: null };
  cases.setState({ open });
  setUiState(playground.store, { lesson: lesson.id, onCall: 'investigation' });
  const stopRecording = recordCase(playground, opening, { session, resumed: saved });
  const stopFollowing = session.store.subscribe((state, before) => {
    if (state.outcome === null || before.outcome !== null) return;
    const stage = new DebriefStage(playground, session.plan, state.outcome.scenario);
    cases.setState({ open: { ...open, stage } });
    void stage.show(state.outcome.alertMs);
  });
  const unsubscribe = playground.store.subscribe(({ uiState }) => {
    if (uiState.onCall !== null) return;
    unsubscribe();
    stopRecording();
    stopFollowing();
    played.worker.terminate();
    cases.setState({ open: null });
  });
}

/** Also waits for a frame, so that no time passes while the tab is hidden. */
async function sleep(ms: number): Promise<void> {
  await Promise.all([new Promise((resolve) => void setTimeout(resolve, ms)), new Promise(requestAnimationFrame)]);
}
