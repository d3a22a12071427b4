import { createStore } from 'zustand/vanilla';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';

/** The course whose button opened the dialog, or null for a lesson's button. */
export const handInCourseId = createStore<string | null>(() => null);

export function HandInButton({
  className,
  courseId = null,
}: {
  readonly className: string;
  readonly courseId?: string | null;
}) {
  const { store } = usePage().playground;
  const open = (): void => {
    handInCourseId.setState(courseId, true);
    setUiState(store, { dialog: 'handIn' });
  };
  return (
    <button type="button" className={className} onClick={open}>
      {usePanelStrings().teaching.handIn}
    </button>
  );
}
