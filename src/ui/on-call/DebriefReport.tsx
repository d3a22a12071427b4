import { useEffect, useRef } from 'react';
import { required } from '../../engine/kernel/assert.ts';
import { NEW_ATTEMPT } from '../../lessons/on-call/attempt.ts';
import { isSameDiagnosis } from '../../lessons/on-call/diagnoses.ts';
import { weaknessesOf, type Outcome } from '../../lessons/on-call/outcome.ts';
import { CodeWords } from '../components/CodeBreaks.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { SolvedCauses } from '../lessons/SolvedCauses.tsx';
import { usePosition } from '../lessons/use-place-label.ts';
import { anotherCaseSeed, caseEntry } from '../../lessons/work/saved-cases.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { pageWork } from '../lessons/page-work.ts';
import { startCourseLesson, startLesson } from '../lessons/start-lesson.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase, useCaseState } from './use-case.ts';
import { repairText } from './case-text.ts';
import { CaseHead, NamedAnswer } from './CaseHead.tsx';
import { EvidenceList } from './EvidenceList.tsx';
import { RepairVerdict } from './RepairVerdict.tsx';

/** Shows the cause, the learner's result, the evidence and the prevention. */
export function DebriefReport() {
  const { debrief: strings, onCall, lessons } = usePanelStrings();
  const inLanguage = useLocalize();
  const { playground } = usePage();
  const { lesson, session } = useCase();
  const next = usePosition(lesson)?.next ?? null;
  const { plan } = session;
  const { cause, alert, seed } = plan;
  const { diagnosis, outcome } = useCaseState((state) => state);
  const isNamed = isSameDiagnosis(diagnosis, cause.diagnosis);
  const ended = required(outcome, 'the debrief to have an outcome');
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const tryAgain = (): void => {
    const attempt = caseEntry(lesson, alert, { seed, attemptId: Date.now(), hints: 0, attempt: NEW_ATTEMPT });
    pageWork().openWork().save([attempt]);
    void startLesson(playground, lesson, seed);
  };
  return (
    <>
      <CaseHead />
      <div className="debrief">
        <h2 ref={heading} tabIndex={-1}>
          {inLanguage(cause.title)}
        </h2>
        <div className="debrief-goals">
          <Goal
            isReached={isNamed}
            text={
              isNamed ? strings.named : diagnosis?.name === cause.diagnosis.name ? strings.wrongPlace : strings.notNamed
            }
          />
          <Goal isReached={ended.verdict.outcome === 'passed'} text={strings.results[resultOf(ended)]} />
        </div>
        {isNamed ? null : <NamedAnswer />}
        <RepairVerdict outcome={ended} />
        <p>{inLanguage(cause.story)}</p>
        <h3>{strings.howToTell}</h3>
        <EvidenceList />
        <h3>{strings.repair}</h3>
        {cause.repair.map((step, i) => (
          <p key={i} className={step.type === 'terminal' ? 'case-code' : undefined}>
            {step.type === 'terminal' ? <CodeWords text={step.line} /> : repairText(onCall, step)}
          </p>
        ))}
      </div>
      <section className="debrief-prevention">
        <h3>
          <Icon name="shield" size={13} /> {strings.prevention}
        </h3>
        <p>{inLanguage(cause.prevention)}</p>
        <code className="case-code">
          <CodeWords text={cause.example} />
        </code>
      </section>
      {next === null ? null : (
        <button type="button" className="btn case-next" onClick={() => startCourseLesson(playground, next)}>
          {lessons.nextLesson(inLanguage(next.title))}
        </button>
      )}
      <footer className="case-foot">
        <button type="button" className="btn" onClick={tryAgain}>
          {strings.tryAgain}
        </button>
        {lessonOf(lesson.id) === undefined ? null : <SolvedCauses alert={alert} />}
        <button
          type="button"
          className="btn pri"
          onClick={() =>
            void startLesson(playground, lesson, anotherCaseSeed(pageWork().state.open.work, lesson.id, plan))
          }
        >
          {strings.another}
          <Icon name="arrowRight" size={14} />
        </button>
      </footer>
    </>
  );
}

function resultOf(outcome: Outcome): 'repaired' | 'unchecked' | 'firing' | 'weaker' | 'costly' {
  if (outcome.verdict.outcome === 'passed') return 'repaired';
  if (outcome.verdict.outcome === 'inconclusive') return 'unchecked';
  if (outcome.recoveryMs === null) return 'firing';
  return weaknessesOf(outcome).length > 0 ? 'weaker' : 'costly';
}

function Goal({ isReached, text }: { readonly isReached: boolean; readonly text: string }) {
  return (
    <b data-reached={isReached}>
      <Icon name={isReached ? 'check' : 'cross'} size={13} />
      {text}
    </b>
  );
}
