import { useMemo } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { readDraft } from './drafts.ts';
import { HandInButton } from './HandIn.tsx';
import { openDraft } from './open-draft.ts';
import { useLearners } from './page-work.ts';
import { useIsInClass } from './use-is-in-class.ts';
import { useLessons } from './use-lesson.ts';
import { attemptsToSend } from '../../lessons/work/attempts-to-send.ts';
import { isFinished } from '../../lessons/work/guided-work.ts';
import { knownHostedFile } from './hosted-files.ts';
import { setUiState } from '../../app/store/playground-store.ts';

/** Offers a teacher the QR code or the draft, and lets a learner hand in an unfinished task or an earlier result. */
export function HeadAction({ lesson, canHandIn }: { readonly lesson: Lesson; readonly canHandIn: boolean }) {
  const { playground } = usePage();
  const { script, teaching } = usePanelStrings();
  const draft = useMemo(() => readDraft(lesson.id), [lesson]);
  const isProjected = usePlayground(({ preferences }) => preferences.projector === true);
  const hasResult = useLearners(({ open }) => attemptsToSend(open.work, lesson).results.length > 0);
  const isInClass = useIsInClass(lesson);
  const isOver = useLessons(({ open }) => open !== null && isFinished(open));
  if (isProjected && knownHostedFile(lesson.id) !== null)
    return (
      <button
        type="button"
        className="btn lesson-aside"
        onClick={() => setUiState(playground.store, { dialog: 'share' })}
      >
        {teaching.qrCode}
      </button>
    );
  if (draft === null)
    return canHandIn || (isInClass && hasResult && !isOver) ? (
      <HandInButton className="btn ghost lesson-aside" />
    ) : null;
  return (
    <button
      type="button"
      className="btn lesson-aside"
      onClick={() => void openDraft(playground, readDraft(draft.id) ?? draft)}
    >
      <Icon name="pencil" size={13} />
      {script.backToScript}
    </button>
  );
}
