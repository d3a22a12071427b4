import { useState, useMemo, useDeferredValue } from 'react';
import { useStore } from 'zustand';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { parseLessonOrLink } from '../../lessons/lesson-link.ts';
import { findResults } from '../../lessons/results/find-results.ts';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { listDrafts } from '../lessons/drafts.ts';
import { ClassTable } from './ClassTable.tsx';
import { LessonSelect } from './LessonSelect.tsx';
import { resultsStore, addLinks, cancelVerification, verifyResults } from './results-store.ts';
import { mode } from 'd3-array';
import { usePanelStrings } from '../context/playground-context.tsx';

/** Takes pasted result links and the teacher's lesson, and verifies them. */
export function ResultsForm() {
  const { teaching, dialog } = usePanelStrings();
  const { text, table, controller } = useStore(resultsStore);
  const [own, setOwn] = useState(() => listDrafts().map(finishedLesson));
  const [chosenId, setChosenId] = useState('');
  const [error, setError] = useState<string | null>(null);
  const read = useDeferredValue(text);
  const submissions = useMemo(() => findResults(read), [read]);
  const ids = submissions.flatMap(({ result }) => (result?.ok === true ? [result.value.lesson] : []));
  // Until the teacher chooses, the lesson is the one that most results name.
  const id = chosenId || (ids[mode(ids.map((one) => ids.indexOf(one)))] ?? '');
  const lesson = [...own, ...(table === null ? [] : [table.lesson])].find((one) => one.id === id) ?? lessonOf(id);
  const loadLesson = (source: string): void => {
    const parsed = parseLessonOrLink(source);
    setError(parsed.ok ? null : parsed.problems.map(({ place, reason }) => `${place} ${reason}`).join('; '));
    if (!parsed.ok) return;
    setOwn([parsed.lesson, ...own.filter((one) => one.id !== parsed.lesson.id)]);
    setChosenId(parsed.lesson.id);
  };
  const problem = error ?? (lesson === undefined && id !== '' ? teaching.unknownLesson : null);
  const readable = table?.rows.filter(({ result }) => result?.ok === true) ?? [];
  const doneCount = readable.filter(({ verdict }) => verdict !== undefined).length;
  return (
    <>
      <textarea
        className="shared-text mono"
        aria-label={teaching.links}
        placeholder={teaching.linksHint}
        rows={3}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={(event) => resultsStore.setState({ text: event.currentTarget.value })}
      />
      <div className="teaching-row">
        <LessonSelect label={teaching.against} own={own} id={lesson?.id ?? ''} onChange={setChosenId} />
        <TextFileButton label={teaching.lessonFile} onText={loadLesson} />
        <TextFileButton label={teaching.linksFile} onText={addLinks} />
        {controller === null ? (
          <button
            type="button"
            className="btn pri"
            disabled={lesson === undefined || submissions.length === 0}
            onClick={() => (lesson === undefined ? undefined : void verifyResults(lesson, submissions))}
          >
            {teaching.verify(submissions.length)}
          </button>
        ) : (
          <button type="button" className="btn" onClick={cancelVerification}>
            {dialog.cancel}
          </button>
        )}
      </div>
      {problem === null ? null : (
        <p className="refusal" role="alert">
          {problem}
        </p>
      )}
      {controller === null ? null : (
        <label className="note">
          <progress value={doneCount} max={readable.length} /> {teaching.verifying(doneCount, readable.length)}
        </label>
      )}
      {table === null ? null : <ClassTable lesson={table.lesson} rows={table.rows} />}
    </>
  );
}
