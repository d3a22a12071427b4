import { useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { progressJson } from '../../lessons/progress-file.ts';
import { Icon } from '../components/Icon.tsx';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { removeCourse, useChosenPath, usePaths } from './chosen-path.ts';
import { importProgress } from './import-progress.ts';
import { useLessons } from './use-lesson.ts';
import { useGivenText } from './use-given-text.ts';

/** The course's buttons for teachers, and for moving a learner's progress to another browser. */
export function CourseTools() {
  const { playground } = usePage();
  const { lessons, teaching } = usePanelStrings();
  const language = usePlayground((state) => state.preferences.language);
  const finished = useLessons((state) => state.finished);
  const { courses } = usePaths();
  const path = useChosenPath();
  const [status, setStatus] = useState('');
  const load = (text: string): void => setStatus(importProgress(playground, text) ?? teaching.imported);
  useGivenText(load);
  const save = (): void =>
    saveFile('highwater-progress.json', new Blob([JSON.stringify(progressJson({ finished, courses }))]));
  return (
    <div className="lesson-map-foot course-tools">
      <button type="button" className="btn" onClick={() => setUiState(playground.store, { dialog: 'teaching' })}>
        <Icon name="pencil" size={14} />
        {lessons.own}
      </button>
      <a className="btn" href={`?handout&lang=${language}`} target="_blank" rel="noreferrer">
        <Icon name="book" size={14} />
        {lessons.forTeachers}
      </a>
      <button type="button" className="btn" onClick={save}>
        <Icon name="save" size={14} />
        {teaching.exportProgress}
      </button>
      <TextFileButton label={teaching.importProgress} onText={load} />
      {path?.own === undefined ? null : (
        <button
          type="button"
          className="btn ghost"
          onClick={() => (confirm(teaching.reallyDelete(path.title.en)) ? removeCourse(path.title.en) : undefined)}
        >
          {teaching.removeCourse}
        </button>
      )}
      <span role="status">{status}</span>
    </div>
  );
}
