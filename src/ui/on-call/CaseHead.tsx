import { setUiState } from '../../app/store/playground-store.ts';
import { DIAGNOSES } from '../../lessons/on-call/diagnoses.ts';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { HeadAction } from '../lessons/HeadAction.tsx';
import { LessonLearner } from '../lessons/LessonLearner.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase, useCaseState } from './use-case.ts';
import { placeText } from './case-text.ts';
import { useIsInClass } from '../lessons/use-is-in-class.ts';

/** Names the case, and offers to hand it in or to close it. */
export function CaseHead() {
  const { onCall, debrief, lessons } = usePanelStrings();
  const { playground } = usePage();
  const { lesson, session, stage } = useCase();
  const error = useCaseState((state) => state.error);
  const close = (): void => {
    // Before the debrief, the page has only an idle cluster to show.
    if (stage === null) return playground.openScenario({ name: 'default-cluster' });
    playground.intercept(null);
    setUiState(playground.store, { lesson: null, onCall: null, revealed: null, marks: [], subjects: null });
    playground.session.clearLink();
  };
  const isInClass = useIsInClass(lesson);
  return (
    <>
      <header className="case-head">
        <span>{onCall.caseNumber(session.plan.seed) + (stage === null ? '' : ` · ${debrief.title}`)}</span>
        <HeadAction lesson={lesson} canHandIn={isInClass || stage !== null} />
        <IconButton icon="cross" className="ghost" label={lessons.close} onPress={close} />
      </header>
      <LessonLearner lesson={lesson} />
      {error === null ? null : (
        <p className="case-error" role="alert">
          {onCall.failed(error)}
        </p>
      )}
    </>
  );
}

/** Shows the cause and the place that the learner has named. */
export function NamedAnswer() {
  const strings = usePanelStrings().onCall;
  const inLanguage = useLocalize();
  const diagnosis = useCaseState((state) => state.diagnosis);
  if (diagnosis === null) return null;
  const place = diagnosis.place.map((name) => placeText(strings, name)).join(', ');
  return (
    <p className="case-note">
      {strings.yourAnswer(inLanguage(DIAGNOSES[diagnosis.name].label) + (place === '' ? '' : ` (${place})`))}
    </p>
  );
}
