import { clicksOf } from '../../lessons/actions.ts';
import { ACTION_KINDS } from '../../lessons/format/action-kinds.ts';
import { hasPrediction, hasTask } from '../../lessons/format/lesson-json.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { useLocalize } from './use-lesson.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useFirstAnswers } from './use-first-answers.ts';
import { LessonProse } from './LessonProse.tsx';

/** Names the actions that a task allows, if it does not allow all. */
export function AllowedActions({ open }: { readonly open: OpenLesson }) {
  const { teaching } = usePanelStrings();
  const { allowed = ACTION_KINDS } = open.lesson.task;
  return allowed.length === ACTION_KINDS.length ? null : (
    <p className="dim">{`${teaching.allowed}: ${allowed.map((kind) => teaching.kinds[kind]).join(' · ')}`}</p>
  );
}

export function MoveCount({ open }: { readonly open: OpenLesson }) {
  const { teaching } = usePanelStrings();
  const { par } = open.lesson.task;
  return par === undefined ? null : (
    <p className="lesson-moves">{teaching.moves(clicksOf(open.commands).length, par)}</p>
  );
}

/** Shows how the learner did in the task and on the script's questions. */
export function Score({ open }: { readonly open: OpenLesson }) {
  const { teaching, lessons, lessonEnd, learners } = usePanelStrings();
  const firstAnswers = useFirstAnswers(open);
  const inLanguage = useLocalize();
  const { lesson } = open;
  return (
    <>
      {hasPrediction(lesson) ? (
        <MoveCount open={open} />
      ) : (
        <div className="lesson-verdict right">
          <Icon name="check" size={15} />
          <div>
            <b>{hasTask(lesson) ? teaching.solved : teaching.ended}</b>
            <MoveCount open={open} />
          </div>
        </div>
      )}
      {lesson.script?.map((step, i) => {
        if (step.kind !== 'question') return null;
        const answers = step.answers.map(inLanguage);
        const given = answers[open.answers[i] ?? -1];
        const position = lesson.script?.slice(0, i).filter(({ kind }) => kind === 'question').length ?? 0;
        const first = answers[firstAnswers[position] ?? -1];
        const isRight = open.answers[i] === step.correct;
        return (
          <div key={i} className={`lesson-verdict ${isRight ? 'right' : 'wrong'}`}>
            <Icon name={isRight ? 'check' : 'info'} size={15} />
            <div>
              <b>{isRight ? teaching.rightAnswer : given === undefined ? lessonEnd.unanswered : lessons.wrong}</b>
              <p>{inLanguage(step.text)}</p>
              {isRight || given === undefined ? null : <p className="dim">{teaching.yourAnswer(given)}</p>}
              {first === undefined || first === given ? null : <p className="dim">{learners.firstAnswer(first)}</p>}
              <p className="dim">{teaching.correctAnswer(answers[step.correct] ?? '')}</p>
              {step.explanation === undefined ? null : (
                <p className="lesson-reply">
                  <LessonProse text={inLanguage(step.explanation)} />
                </p>
              )}
            </div>
          </div>
        );
      })}
    </>
  );
}
