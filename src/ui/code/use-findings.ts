import type { ExerciseSession } from '../../app/code/exercise-session.ts';
import { findingsOf, isSamePlace, type Finding, type Scene } from '../../app/code/findings.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { useDerived, useExercise, useExerciseState } from './use-exercise.ts';

export function sceneOf({ exercise, run }: ExerciseSession, { view, focus }: PlaygroundState): Scene {
  const { orders = [], newOrders = [] } = run.scenario.cluster.database ?? {};
  return { exercise, view, logs: focus?.lanes?.logs ?? [], initialOrders: [...orders, ...newOrders] };
}

/** Returns what is certain at the displayed time. At the end of a played case, that starts with its violation. */
export function useFindings(): readonly Finding[] {
  const session = useExercise();
  const playedCase = useExerciseState((state) => (state.isRestarting ? null : state.playedCase));
  return useDerived((state) => {
    const scene = sceneOf(session, state);
    const violation = playedCase?.endUs === state.view.nowUs ? playedCase.violation : null;
    if (violation === null) return findingsOf(scene);
    const findings = findingsOf(violation.kind === 'missing' ? { ...scene, judgedPlace: violation.place } : scene);
    const isOther = ({ kind, order, place }: Finding): boolean =>
      kind !== violation.kind || order !== violation.order || !isSamePlace(place, violation.place);
    return [{ ...violation, isAllowed: false }, ...findings.filter(isOther)];
  });
}
