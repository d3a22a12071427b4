import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { Modal } from '../components/Modal.tsx';
import { RadioSwitch } from '../components/RadioSwitch.tsx';
import { useGivenText } from '../lessons/use-given-text.ts';
import { OwnCourses } from './OwnCourses.tsx';
import { OwnLessons } from './OwnLessons.tsx';
import { addLinks } from './results-store.ts';
import { ResultsForm } from './ResultsForm.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import '../theme/teaching.css';

const TABS = ['lessons', 'course', 'results'] as const;

/** The tab outlives the dialog, so that a teacher returns to the table. */
export const teachingTabStore = createStore<(typeof TABS)[number]>(() => 'lessons');

/** The teacher's drafts, course link and results. */
export function TeachingDialog() {
  const { teaching } = usePanelStrings();
  const tab = useStore(teachingTabStore);
  useGivenText((text) => {
    addLinks(text);
    teachingTabStore.setState('results');
  });
  return (
    <Modal help={tab === 'results' ? 'teach/results' : 'teach/lessons'} title={teaching.title}>
      <RadioSwitch
        className="teaching-tabs"
        label={teaching.title}
        names={TABS}
        texts={teaching.tabs}
        chosen={tab}
        onChoose={(name) => teachingTabStore.setState(name)}
      />
      {tab === 'lessons' ? <OwnLessons /> : tab === 'course' ? <OwnCourses /> : <ResultsForm />}
    </Modal>
  );
}
