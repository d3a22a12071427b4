import { useState } from 'react';
import { pathOfCourse } from '../../lessons/own-course.ts';
import { isSameLearner, isUnnamed, UNNAMED, type Identity } from '../../lessons/work/identity.ts';
import { parseProgressText, type ProgressFile } from '../../lessons/work/progress-file.ts';
import { countUnreadable } from '../../lessons/work/work.ts';
import { Icon } from '../components/Icon.tsx';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { joinCourse } from '../lessons/chosen-path.ts';
import { exportProgress } from '../lessons/export-progress.ts';
import { pageWork, useLearners } from '../lessons/page-work.ts';
import { UnnamedWorkOffer } from '../lessons/UnnamedWorkOffer.tsx';
import { useGivenText } from '../lessons/use-given-text.ts';
import { useHasOtherLearners, useLearnerLabel, WhoseWork } from '../lessons/WhoseWork.tsx';
import type { Fold } from './fold.ts';

type ImportState =
  | { readonly phase: 'none' }
  | { readonly phase: 'failed'; readonly error: string; readonly text: string }
  /** The file has work without a name, and a named learner is open. */
  | { readonly phase: 'needsOwner'; readonly file: ProgressFile }
  /** `switchedTo` is the file's learner, if another was open before. */
  | { readonly phase: 'done'; readonly switchedTo: Identity | null; readonly unreadableCount: number };

/** Exports the open learner's work, and imports a progress file or a course file, also one that was dropped. */
export function MyProgress({ fold }: { readonly fold: Fold }) {
  const { teaching, learners: strings } = usePanelStrings();
  const labelOf = useLearnerLabel();
  const identity = useLearners(({ open }) => open.identity);
  const hasOtherLearners = useHasOtherLearners();
  const [state, setState] = useState<ImportState>({ phase: 'none' });
  const importFor = (owner: Identity, { courses, work }: ProgressFile): void => {
    const isSwitch = work.length > 0 && !isSameLearner(owner, identity);
    if (work.length > 0) pageWork().import(owner, work);
    for (const course of courses.toReversed()) joinCourse(course);
    setState({ phase: 'done', switchedTo: isSwitch ? owner : null, unreadableCount: countUnreadable(work) });
    // A course file shows its lessons, which says best that it was imported.
    const [course] = work.length === 0 ? courses : [];
    fold.setOpenId(course === undefined ? 'progress' : pathOfCourse(course).id);
  };
  const load = (text: string): void => {
    const parsed = parseProgressText(text, Date.now());
    const needsOwner = (file: ProgressFile): boolean =>
      file.work.length > 0 && isUnnamed(file.learner) && !isUnnamed(identity);
    if (parsed.ok && !needsOwner(parsed.value)) return importFor(parsed.value.learner, parsed.value);
    setState(
      parsed.ok
        ? { phase: 'needsOwner', file: parsed.value }
        : { phase: 'failed', error: `${parsed.path} ${parsed.reason}`.trim(), text },
    );
    fold.setOpenId('progress');
  };
  useGivenText(load);
  if (fold.openId !== 'progress') return null;
  if (state.phase === 'needsOwner')
    return (
      <div className="course-tools">
        <span role="status">{strings.whoseFile}</span>
        {[identity, UNNAMED].map((owner, i) => (
          <button key={i} type="button" className="btn" onClick={() => importFor(owner, state.file)}>
            {labelOf(owner)}
          </button>
        ))}
      </div>
    );
  return (
    <div className="course-tools">
      {hasOtherLearners || !isUnnamed(identity) ? <WhoseWork offersNaming /> : null}
      <ImportStatus state={state} />
      <button type="button" className="btn" onClick={() => exportProgress(pageWork().state.open)}>
        <Icon name="save" size={14} />
        {teaching.exportProgress}
      </button>
      <TextFileButton label={teaching.importProgress} onText={load} />
    </div>
  );
}

function ImportStatus({ state }: { readonly state: Exclude<ImportState, { readonly phase: 'needsOwner' }> }) {
  const { teaching, learners: strings } = usePanelStrings();
  const labelOf = useLearnerLabel();
  if (state.phase === 'none') return <span role="status">{strings.exportHint}</span>;
  if (state.phase === 'failed')
    return (
      <>
        <span role="status">{state.error}</span>
        <UpdateOffer text={state.text} />
      </>
    );
  const { switchedTo, unreadableCount } = state;
  return (
    <>
      <span role="status">
        {switchedTo === null || isUnnamed(switchedTo) ? teaching.imported : strings.importedFor(labelOf(switchedTo))}
        {unreadableCount === 0 ? '' : ` ${strings.unreadable(unreadableCount)}`}
      </span>
      {unreadableCount === 0 ? null : <UpdateOffer />}
      <UnnamedWorkOffer isRelevant={(work) => work.length > 0} />
    </>
  );
}
