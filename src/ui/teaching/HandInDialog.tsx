import { useState } from 'react';
import { assignmentId, isCourse, lessonsIn, titleOf, type Assignment } from '../../lessons/assignment.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { kindOf } from '../../lessons/kind.ts';
import { decodeHandIn, encodeHandIn } from '../../lessons/results/hand-in.ts';
import { attemptsToSend, handInOf } from '../../lessons/work/attempts-to-send.ts';
import { isUnnamed, UNNAMED } from '../../lessons/work/identity.ts';
import { progressIdsOf } from '../../lessons/work/saved-cases.ts';
import { countUnreadable, mergeEntries, type Work } from '../../lessons/work/work.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { usePaths } from '../lessons/chosen-path.ts';
import { handInCourseId } from '../lessons/HandIn.tsx';
import { LinkOrFile } from '../lessons/LinkOrFile.tsx';
import { pageWork, useLearners } from '../lessons/page-work.ts';
import { UnnamedWorkOffer } from '../lessons/UnnamedWorkOffer.tsx';
import { useLessons, useOpenCase, useOpenExercise } from '../lessons/use-lesson.ts';
import { useLearnerLabel, WhoseWork } from '../lessons/WhoseWork.tsx';
import { completed, IdentityFields, useOtherLearner } from './IdentityFields.tsx';
import '../theme/teaching.css';

/** Makes the one link that a learner sends to the teacher, for a course or for the open lesson alone. */
export function HandInDialog() {
  const { teaching } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const { courses, chosenId } = usePaths();
  const open = useOpenLesson();
  const courseId = handInCourseId.getState();
  const [id, setId] = useState(chosenId);
  const choices: readonly Assignment[] =
    courseId !== null || open === null
      ? courses.filter((course) => assignmentId(course) === courseId)
      : [...courses.filter((course) => lessonsIn(course).some((lesson) => lesson.id === open.id)), open];
  const assignment = choices.find((one) => assignmentId(one) === id) ?? choices[0];
  return assignment === undefined ? null : (
    <Modal help="learn/course" title={teaching.handIn}>
      {choices.length > 1 ? (
        <Field label={teaching.handInWhat}>
          <select value={assignmentId(assignment)} onChange={(event) => setId(event.currentTarget.value)}>
            {choices.map((one) => (
              <option key={assignmentId(one)} value={assignmentId(one)}>
                {teaching[isCourse(one) ? 'wholeCourse' : 'onlyLesson'](titleOf(one, language))}
              </option>
            ))}
          </select>
        </Field>
      ) : null}
      <HandInForm assignment={assignment} />
    </Modal>
  );
}

/** Returns the open lesson of any kind, or null. */
function useOpenLesson(): Lesson | null {
  const guided = useLessons((state) => state.open?.lesson);
  const [exercise, openCase] = [useOpenExercise(), useOpenCase()];
  return guided ?? exercise?.lesson ?? openCase?.lesson ?? null;
}

function HandInForm({ assignment }: { readonly assignment: Assignment }) {
  const { teaching, learners: strings } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const labelOf = useLearnerLabel();
  const { open, includesUnnamed } = useLearners((learners) => learners);
  const [typed, setTyped] = useState(UNNAMED);
  const asksForName = isUnnamed(open.identity);
  const joined = useOtherLearner(asksForName ? typed : UNNAMED);
  const identity = asksForName ? completed(typed, joined) : open.identity;
  // Taking the link names the unnamed work, which joins it with any other work under that name.
  const claimsUnnamed = includesUnnamed || (asksForName && !isUnnamed(identity));
  const work = mergeEntries([...open.work, ...(joined?.work ?? [])]);
  const handIn = handInOf(work, identity, assignment);
  const link = encodeHandIn(handIn);
  const title = titleOf(assignment, language);
  const unreadableCount = countUnreadable(work);
  const deleteWork = (): void => {
    if (confirm(teaching.reallyDeleteResults(title))) pageWork().delete(lessonsIn(assignment).flatMap(progressIdsOf));
  };
  return (
    <>
      <WhoseWork offersNaming={!asksForName} />
      <Contents assignment={assignment} work={work} />
      <UnnamedWorkOffer isRelevant={(unnamed) => handInOf(unnamed, UNNAMED, assignment).results.length > 0} />
      {unreadableCount === 0 ? null : <p className="note">{strings.unreadable(unreadableCount)}</p>}
      {asksForName ? (
        <IdentityFields
          labels={{ name: teaching.yourName, studentNumber: teaching.yourNumber }}
          typed={typed}
          onChange={setTyped}
        />
      ) : null}
      {claimsUnnamed ? (
        <p className="note" role="status">
          {strings.claimsUnnamed} {joined === undefined ? '' : strings.joinsExisting(labelOf(joined.identity))}
        </p>
      ) : null}
      {decodeHandIn(link).ok ? (
        <LinkOrFile
          fragment={link}
          fileName={fileNameOf(`${identity.studentNumber} ${identity.name} ${title}`, 'txt')}
          onTaken={() => (claimsUnnamed ? pageWork().nameOpenWork(identity) : undefined)}
        />
      ) : (
        <p role="alert">{handIn.results.length === 0 ? teaching.nothingToHandIn : teaching.runTooLong}</p>
      )}
      {(handIn.results.length === 0 && asksForName) || joined !== undefined ? null : (
        <button type="button" className="btn ghost" onClick={deleteWork}>
          {teaching.deleteResults}
        </button>
      )}
    </>
  );
}

/** Says what the link holds, and lists the attempts at each lesson. */
function Contents({ assignment, work }: { readonly assignment: Assignment; readonly work: Work }) {
  const { teaching, code, onCall } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const textsByKind = {
    guided: { hint: teaching.handInHint, unfinished: teaching.unfinished },
    exercise: { hint: code.handInHint, unfinished: code.notPassed },
    case: { hint: onCall.handInHint, unfinished: onCall.notOver },
  };
  const texts = textsByKind[isCourse(assignment) ? 'guided' : kindOf(assignment).name];
  const rows = lessonsIn(assignment).map((lesson) => ({ lesson, ...attemptsToSend(work, lesson) }));
  const isUnfinished = rows.some(({ results, finishedCount }) => results.length > 0 && finishedCount === 0);
  return (
    <>
      <p className="note">{texts.hint}</p>
      <ul className="teaching-list hand-in-list" tabIndex={0} aria-label={titleOf(assignment, language)}>
        {rows.map(({ lesson, results, finishedCount }) => (
          <li key={lesson.id}>
            <span>{lesson.title[language]}</span>
            {results.length === 0 ? (
              <b>{teaching.noResult}</b>
            ) : (
              <span className="dim">
                {finishedCount > 0 ? teaching.attempts(results.length) : teaching.notFinished}
              </span>
            )}
          </li>
        ))}
      </ul>
      {isUnfinished && !isCourse(assignment) ? <p>{texts.unfinished}</p> : null}
    </>
  );
}
