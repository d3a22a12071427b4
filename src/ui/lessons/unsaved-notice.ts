import type { Playground } from '../../app/playground.ts';
import type { Learner } from '../../lessons/work/learners.ts';
import { finishedIds } from '../../lessons/work/work.ts';
import { addNotice, dropNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { exportProgress } from './export-progress.ts';
import { pageWork } from './page-work.ts';

const reporting = new WeakSet<Playground>();

/** Warns while storage refuses a learner's work, and offers to export it. A dismissed warning returns with each tick. */
export function reportUnsavedWork(playground: Playground): void {
  if (reporting.has(playground)) return;
  reporting.add(playground);
  const unsavedLearners = (): readonly Learner[] => pageWork().state.all.filter(({ isUnsaved }) => isUnsaved);
  let shown: { readonly noticeId: number; readonly about: string } | null = null;
  const update = (): void => {
    const unsaved = unsavedLearners();
    const about = JSON.stringify(unsaved.map(({ identity, work }) => [identity, finishedIds(work).length]));
    if (shown?.about === about) return;
    if (shown !== null) dropNotice(shown.noticeId);
    shown = null;
    const strings = stringsOf(playground.store.getState().preferences.language)?.lessons;
    if (unsaved.length === 0 || strings === undefined) return;
    const action = { label: strings.exportWork, run: () => unsavedLearners().forEach(exportProgress) };
    shown = { noticeId: addNotice({ kind: 'warning', text: strings.workNotSaved, action }), about };
  };
  pageWork().store.subscribe(update);
  update();
}
