import { useState } from 'react';
import { assignmentId, isCourse, lessonsIn, titleOf, type Assignment } from '../../lessons/assignment.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import { decodeHandIn, encodeHandIn } from '../../lessons/results/hand-in.ts';
import { MAX_NAME_CHARS } from '../../lessons/results/result-link.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { usePaths } from '../lessons/chosen-path.ts';
import { handInCourseId } from '../lessons/HandIn.tsx';
import { LinkOrFile } from '../lessons/LinkOrFile.tsx';
import { readStored, writeStored } from '../lessons/local-storage.ts';
import { deleteResults, storedResults } from '../lessons/stored-results.ts';
import { useOpenWork, type OpenWork } from './use-open-work.ts';
import '../theme/teaching.css';
import { otherOwnerOf, setOwner } from '../lessons/result-owners.ts';
import { resultsToSend } from './results-to-send.ts';

/** Makes the one link that a learner sends to the teacher, for a course or for the open lesson alone. */
export function HandInDialog() {
  const { teaching } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const { courses, chosenId } = usePaths();
  const work = useOpenWork();
  const courseId = handInCourseId.getState();
  const [id, setId] = useState(chosenId);
  const choices: readonly Assignment[] =
    courseId !== null || work === null
      ? courses.filter((course) => assignmentId(course) === courseId)
      : [...courses.filter((course) => lessonsIn(course).some((lesson) => lesson.id === work.lesson.id)), work.lesson];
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
      {/* A lesson that ends behind the dialog adds a stored result. */}
      <HandInForm key={work?.warning} assignment={assignment} work={work} />
    </Modal>
  );
}

function HandInForm({ assignment, work }: { readonly assignment: Assignment; readonly work: OpenWork | null }) {
  const { teaching } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const [name, setName] = useStoredText('highwater.learner.name');
  const [number, setNumber] = useStoredText('highwater.learner.student-number');
  const [{ results: stored, unreadableCount }, setStored] = useState(storedResults);
  const lessons = lessonsIn(assignment);
  const ids = lessons.map(({ id }) => id);
  const learner = { name: name.trim(), studentNumber: number.trim() };
  const [includesOthers, setIncludesOthers] = useState(false);
  const open = work?.result ?? null;
  const all = resultsToSend(ids, stored, open, () => true);
  const others = [...new Set(all.flatMap((result) => otherOwnerOf(result, learner) ?? []))];
  const results = includesOthers ? all : resultsToSend(ids, stored, open, (one) => otherOwnerOf(one, learner) === null);
  const sign = (): void => {
    for (const result of results) setOwner(result, learner);
  };
  const course = isCourse(assignment) ? { course: assignment.title } : {};
  const link = encodeHandIn({ format: 1, ...learner, ...course, results });
  const title = titleOf(assignment, language);
  const forget = (): void => {
    if (!confirm(teaching.reallyDeleteResults(title))) return;
    deleteResults(ids);
    setStored(storedResults());
    setName('');
    setNumber('');
  };
  return (
    <>
      <p className="note">{isCourse(assignment) ? teaching.handInHint : work?.hint}</p>
      <ul className="teaching-list hand-in-list" tabIndex={0} aria-label={title}>
        {lessons.map((lesson) => {
          const attempts = results.filter((result) => result.lesson === lesson.id);
          const isFinished = attempts.every((one) => stored.includes(one) || (one === open && work?.warning === null));
          return (
            <li key={lesson.id}>
              <span>{lesson.title[language]}</span>
              {attempts.length === 0 ? (
                <b>{teaching.noResult}</b>
              ) : (
                <span className="dim">{isFinished ? teaching.attempts(attempts.length) : teaching.notFinished}</span>
              )}
            </li>
          );
        })}
      </ul>
      {!results.some((one) => one === open) || work?.warning === null ? null : <p>{work?.warning}</p>}
      {unreadableCount === 0 ? null : <p className="note">{teaching.unreadableResults(unreadableCount)}</p>}
      <div className="teaching-row hand-in-names">
        <Field label={teaching.yourName}>
          <input
            value={name}
            maxLength={MAX_NAME_CHARS}
            autoComplete="name"
            onChange={(event) => setName(event.currentTarget.value)}
          />
        </Field>
        <Field label={teaching.yourNumber}>
          <input value={number} maxLength={MAX_NAME_CHARS} onChange={(event) => setNumber(event.currentTarget.value)} />
        </Field>
      </div>
      {others.length === 0 ? null : (
        <label className="field check">
          <input type="checkbox" checked={includesOthers} onChange={() => setIncludesOthers(!includesOthers)} />
          {teaching.includeOthers(others.join(', '))}
        </label>
      )}
      {decodeHandIn(link).ok ? (
        <LinkOrFile fragment={link} fileName={fileNameOf(`${number} ${name} ${title}`, 'txt')} onTaken={sign} />
      ) : (
        <p role="alert">{results.length === 0 ? teaching.nothingToHandIn : teaching.runTooLong}</p>
      )}
      {all.every((one) => one === open) ? null : (
        <button type="button" className="btn ghost" onClick={forget}>
          {teaching.deleteResults}
        </button>
      )}
    </>
  );
}

function useStoredText(key: string): readonly [string, (text: string) => void] {
  const [text, setText] = useState(() => readStored(key) ?? '');
  const change = (typed: string): void => {
    setText(typed);
    writeStored(key, typed);
  };
  return [text, change];
}
