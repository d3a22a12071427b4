import { setUiState } from '../../app/store/playground-store.ts';
import { applicationWith } from '../../lessons/code/exercise-code.ts';
import { kindOf } from '../../lessons/kind.ts';
import { positionInCourse } from '../../lessons/position-in-course.ts';
import { Icon } from '../components/Icon.tsx';
import { showNotice } from '../components/notices.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { useChosenPath } from '../lessons/chosen-path.ts';
import { startCourseLesson } from '../lessons/start-lesson.ts';
import { useExercise, useExerciseState } from './use-exercise.ts';
import { download } from '../../downloads/download.ts';

export function HintButton() {
  const strings = usePanelStrings().code;
  const session = useExercise();
  const hasMore = useExerciseState(({ hints }) => hints < session.exercise.hints.length);
  // A disabled button would drop the keyboard focus.
  return (
    <button type="button" className="btn" aria-disabled={!hasMore} onClick={() => session.showHint()}>
      {strings.hint}
    </button>
  );
}

export function DownloadButton() {
  const strings = usePanelStrings().code;
  const session = useExercise();
  const saveProject = async (): Promise<void> => {
    const { javaProjectZip } = await download(() => import('../../kafka-tools/java-project/java-project.ts'));
    const { lesson, exercise, run, state } = session;
    const orders = run.scenario.commands.flatMap(({ command }) =>
      command.type === 'produce' && typeof command.value === 'string' ? [command.value] : [],
    );
    const database = run.scenario.cluster.database ?? {};
    const zip = javaProjectZip(applicationWith(exercise, state.code), { name: lesson.id, database, orders });
    saveFile(`${lesson.id}.zip`, new Blob([new Uint8Array(zip)], { type: 'application/zip' }));
  };
  const report = (error: unknown): void => showNotice({ kind: 'refused', text: strings.downloadFailed(String(error)) });
  return (
    <button type="button" className="btn ghost code-download" onClick={() => void saveProject().catch(report)}>
      <Icon name="save" size={14} />
      {strings.download}
    </button>
  );
}

/** Starts the check, cancels it, or leads on after a pass. It stays one element, and so keeps the keyboard focus. */
export function MainButton() {
  const { code, lessons } = usePanelStrings();
  const { playground } = usePage();
  const session = useExercise();
  const phase = useExerciseState(({ check }) => check.phase);
  const place = positionInCourse(session.lesson, useChosenPath());
  const next = place?.next ?? null;
  const actionOf = (): readonly [string, () => void] => {
    if (phase === 'running') return [code.check.cancel, () => session.clearCheck()];
    if (!session.hasPassed) return [code.check.start, () => void session.check()];
    if (next === null) return [lessons.toCourse, () => setUiState(playground.store, { dialog: 'lessons' })];
    return [
      kindOf(next).name === 'exercise' ? code.nextExercise : lessons.next,
      () => startCourseLesson(playground, next),
    ];
  };
  const [text, press] = actionOf();
  return (
    <button
      type="button"
      className={phase === 'running' ? 'btn code-main' : 'btn pri code-main'}
      // The second click of a double click would cancel the check that the first one has started.
      onClick={({ detail }) => (detail > 1 ? undefined : press())}
    >
      {text}
    </button>
  );
}
