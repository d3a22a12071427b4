import { useEffect, useRef } from 'react';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { HeadAction } from '../lessons/HeadAction.tsx';
import { LessonLearner } from '../lessons/LessonLearner.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { usePlaceLabel } from '../lessons/use-place-label.ts';
import { useExercise, useExerciseState } from './use-exercise.ts';
import { useIsInClass } from '../lessons/use-is-in-class.ts';

export function ExerciseHead() {
  const { lessons } = usePanelStrings();
  const session = useExercise();
  const inLanguage = useLocalize();
  const place = usePlaceLabel(session.lesson);
  const isInClass = useIsInClass(session.lesson);
  return (
    <header className="code-head">
      <div>
        <span>{place}</span>
        <HeadAction lesson={session.lesson} canHandIn={isInClass} />
        <IconButton icon="cross" className="ghost" label={lessons.close} onPress={() => session.leave()} />
      </div>
      <h2>
        <Icon name="flag" size={18} />
        {inLanguage(session.lesson.title)}
      </h2>
      <LessonLearner lesson={session.lesson} />
    </header>
  );
}

/** Shows the symptom, the goal and the hints that the learner has asked for. */
export function ExerciseBrief() {
  const strings = usePanelStrings().code;
  const { symptom, goal, hints } = useExercise().exercise;
  const inLanguage = useLocalize();
  const hintCount = useExerciseState((state) => state.hints);
  const list = useRef<HTMLDivElement>(null);
  const seenCount = useRef(hintCount);
  useEffect(() => {
    if (hintCount > seenCount.current) list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    seenCount.current = hintCount;
  }, [hintCount]);
  return (
    <div ref={list} className="code-brief" aria-live="polite">
      <p>
        <b>{strings.symptom}</b> {inLanguage(symptom)}
      </p>
      <p className="code-goal">
        <b>{strings.goal}</b> {inLanguage(goal)}
      </p>
      {hints.slice(0, hintCount).map((hint, i) => (
        <p key={i} className="code-hint">
          <b>{strings.hintNumber(i + 1)}</b> {inLanguage(hint)}
        </p>
      ))}
    </div>
  );
}
