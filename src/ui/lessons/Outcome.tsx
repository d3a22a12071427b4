import type { ReactNode } from 'react';
import {
  replyAt,
  textsAt,
  correctAnswerIndex,
  type OpenLesson,
  recipeOf,
  showsOnlyTakeaway,
} from '../../lessons/open-lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import { usePage, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { LessonProse } from './LessonProse.tsx';
import { RecordedComparison } from './RecordedComparison.tsx';
import { useGuide, useLocalize, useLessonText } from './use-lesson.ts';
import { SearchButton } from './SearchButton.tsx';
import { otherModesWorthPlaying } from '../../lessons/modes.ts';
import { startLesson } from './start-lesson.ts';
import { Score } from './Score.tsx';
import { HandInButton } from './HandIn.tsx';
import { useIsInClass } from './use-is-in-class.ts';
import { InProduction } from './InProduction.tsx';
import '../theme/lesson-end.css';
import { useFirstAnswers } from './use-first-answers.ts';
import { ForClass } from './ForClass.tsx';
import { ReplayButton } from './ReplayButton.tsx';

/** Compares the outcome with the learner's prediction. The last step adds the takeaway and next steps. */
export function Outcome({ open, children }: { readonly open: OpenLesson; readonly children: ReactNode }) {
  const strings = useStrings().lessons;
  const isLast = open.at === open.steps.length - 1;
  if (showsOnlyTakeaway(open))
    return (
      <section className="lesson-outcome">
        <Takeaway open={open} />
      </section>
    );
  return (
    <section className="lesson-outcome">
      <Verdict open={open} />
      <Score open={open} />
      {textsAt(open).length === 0 ? null : <h3>{strings.why}</h3>}
      {children}
      <SearchButton lesson={open.lesson} />
      {isLast ? <Takeaway open={open} /> : null}
    </section>
  );
}

function Verdict({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const { lessonEnd, learners } = usePanelStrings();
  const first = useFirstAnswers(open).at(-1) ?? null;
  const say = useLessonText(open);
  const correct = correctAnswerIndex(open);
  const textAt = (place: string): string => {
    const text = textsOf(open.lesson).find((one) => one.place === place);
    return text === undefined ? '' : (say(text) ?? '');
  };
  const answer = (index: number): string => textAt(`prediction.answers[${index}]`);
  if (correct === null) return null;
  const isRight = correct === open.chosen;
  const rightText = first === correct ? strings.right : learners.rightThisTime;
  const replyText = replyAt(open);
  const reply =
    replyText === undefined ? null : (
      <p className="lesson-reply">
        <LessonProse text={say(replyText) ?? ''} />
      </p>
    );
  return (
    <div className={`lesson-verdict ${isRight ? 'right' : 'wrong'}`}>
      <Icon name={isRight ? 'check' : 'info'} size={15} />
      <div>
        <b>{isRight ? rightText : open.chosen === null ? lessonEnd.unanswered : strings.wrong}</b>
        <p className="lesson-question">
          <NoWrapNames text={textAt('prediction.question')} />
        </p>
        {isRight ? (
          <>
            <p>
              <NoWrapNames text={answer(correct)} />
            </p>
            {reply}
          </>
        ) : (
          <dl>
            {open.chosen === null ? null : (
              <>
                <dt>{strings.predicted}</dt>
                <dd>
                  <NoWrapNames text={answer(open.chosen)} />
                  {reply}
                </dd>
              </>
            )}
            <dt>{strings.happened}</dt>
            <dd>
              <NoWrapNames text={answer(correct)} />
            </dd>
          </dl>
        )}
        {first === null || first === open.chosen ? null : <p className="dim">{learners.firstAnswer(answer(first))}</p>}
        <ReplayButton open={open} text={null} isCurrent={open.steps[open.at]?.kind === 'reply'} />
      </div>
    </div>
  );
}

function Takeaway({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const { playground } = usePage();
  const guide = useGuide();
  const inLanguage = useLocalize();
  const { lesson, seed } = open;
  const isInClass = useIsInClass(lesson);
  return (
    <>
      {lesson.remember.en === '' ? null : (
        <div className="lesson-remember" data-newest="">
          <h3>{strings.remember}</h3>
          <p>
            <LessonProse text={inLanguage(lesson.remember)} />
          </p>
        </div>
      )}
      {lesson.production === undefined ? null : <InProduction production={lesson.production} recipe={recipeOf(open)} />}
      {isInClass ? <HandInButton className="btn lesson-search" /> : null}
      <RecordedComparison lesson={lesson} openedUs={open.openedUs} />
      {lesson.simplified === undefined ? null : (
        <details className="lesson-more">
          <summary>{strings.simplified}</summary>
          <p>
            <NoWrapNames text={inLanguage(lesson.simplified)} />
          </p>
        </details>
      )}
      <details className="lesson-more" hidden={lesson.documentation.length === 0}>
        <summary>{strings.documentation}</summary>
        <ul>
          {lesson.documentation.map((name) => (
            <li key={name}>{name}</li>
          ))}
        </ul>
      </details>
      <ForClass open={open} />
      <div className="lesson-ways">
        <button type="button" className="btn" onClick={guide.leave}>
          {strings.freePlay}
        </button>
        {otherModesWorthPlaying(lesson).map((other) => (
          <button
            key={other.run.cluster.mode}
            type="button"
            className="btn ghost"
            onClick={() => void startLesson(playground, other, seed)}
          >
            {strings.repeatIn(strings.modes[other.run.cluster.mode])}
          </button>
        ))}
      </div>
    </>
  );
}
