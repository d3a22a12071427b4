import { useState, useMemo, useDeferredValue } from 'react';
import { useStore } from 'zustand';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { findResults, joinResultFiles } from '../../lessons/results/find-results.ts';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { ClassTable } from './ClassTable.tsx';
import { LessonSelect } from './LessonSelect.tsx';
import { resultsStore, addLinks, cancelVerification, verifyResults } from './results-store.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { assignmentId, isCourse, lessonsIn, parseAssignment, type Assignment } from '../../lessons/assignment.ts';
import { classResults } from '../../lessons/results/class-results.ts';
import { usePaths } from '../lessons/chosen-path.ts';
import { sharedVersions } from '../lessons/shared-versions.ts';
import { listCourseDrafts } from './course-drafts.ts';
import { courseOfDraft, likelyAssignment, ownLessons } from './known-assignments.ts';

/** Takes pasted result links and the teacher's lesson or course, and verifies them. */
export function ResultsForm() {
  const { teaching, dialog } = usePanelStrings();
  const { text, files, table, controller } = useStore(resultsStore);
  const [own] = useState(ownLessons);
  const joined = usePaths().courses;
  const [chosenId, setChosenId] = useState('');
  const [error, setError] = useState<string | null>(null);
  const read = useDeferredValue(text);
  const pasted = useMemo(() => findResults(read), [read]);
  const { submissions } = pasted;
  const handIns = submissions.flatMap(({ handIn }) => (handIn?.ok === true ? [handIn.value] : []));
  const drafted = listCourseDrafts().map((draft) => courseOfDraft(draft, own, teaching.untitledCourse));
  const all = [...files, ...drafted, ...joined, ...own.map(finishedLesson)].filter((one) => lessonsIn(one).length > 0);
  const known = all.filter((one, i) => all.map(assignmentId).indexOf(assignmentId(one)) === i);
  const assignment =
    known.find((one) => assignmentId(one) === chosenId) ?? lessonOf(chosenId) ?? likelyAssignment(known, handIns);
  const addFile = (source: string, name: string): void => {
    const parsed = parseAssignment(source);
    setError(parsed.ok ? null : `${name}: ${parsed.path} ${parsed.reason}`);
    if (!parsed.ok) return;
    resultsStore.setState((state) => ({ files: [parsed.value, ...state.files] }));
    const id = assignmentId(parsed.value);
    // Another version of one of its lessons leaves a course selected.
    if (assignment === undefined || !lessonsIn(assignment).some((lesson) => lesson.id === id)) setChosenId(id);
  };
  const verify = (chosen: Assignment): void => {
    const versions = [...sharedVersions().map(({ lesson }) => lesson), ...all.flatMap(lessonsIn)];
    void verifyResults(chosen, classResults(lessonsIn(chosen), versions, pasted));
  };
  const problem = error ?? (assignment === undefined && handIns.length > 0 ? teaching.unknownLesson : null);
  const [doneCount, count] = [table?.results.verdicts.size ?? 0, table?.results.attempts.length ?? 0];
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
        <LessonSelect
          label={teaching.against}
          own={known.flatMap((one) => (isCourse(one) ? [] : [one]))}
          courses={known.filter(isCourse)}
          id={assignment === undefined ? '' : assignmentId(assignment)}
          onChange={setChosenId}
        />
        <TextFileButton label={teaching.lessonFile} onText={addFile} />
        <TextFileButton
          label={teaching.linksFile}
          multiple
          onText={(links, name) => addLinks(joinResultFiles([{ name, text: links }]))}
        />
        {controller === null ? (
          <button
            type="button"
            className="btn pri"
            disabled={assignment === undefined || submissions.length === 0}
            onClick={() => (assignment === undefined ? undefined : verify(assignment))}
          >
            {teaching.verify(submissions.length)}
          </button>
        ) : (
          <button type="button" className="btn" onClick={cancelVerification}>
            {dialog.cancel}
          </button>
        )}
      </div>
      {error !== null || submissions.some(({ handIn }) => handIn?.ok === false) ? <UpdateOffer text={text} /> : null}
      {problem === null ? null : (
        <p className="refusal" role="alert">
          {problem}
        </p>
      )}
      {controller === null ? null : (
        <label className="note">
          <progress value={doneCount} max={count} /> {teaching.verifying(doneCount, count)}
        </label>
      )}
      {table === null ? null : <ClassTable key={assignmentId(table.assignment)} {...table} />}
    </>
  );
}
