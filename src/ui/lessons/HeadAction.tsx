import { useMemo } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { readDraft } from './drafts.ts';
import { HandInButton } from './HandIn.tsx';
import { openDraft } from './open-draft.ts';

/** Leads a teacher from the preview back to the draft, and lets a learner hand in an unfinished task. */
export function HeadAction({ lesson, canHandIn }: { readonly lesson: Lesson; readonly canHandIn: boolean }) {
  const { playground } = usePage();
  const { script } = usePanelStrings();
  const draft = useMemo(() => readDraft(lesson.id), [lesson]);
  if (draft === null) return canHandIn ? <HandInButton className="btn ghost lesson-aside" /> : null;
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
