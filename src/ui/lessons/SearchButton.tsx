import type { Lesson } from '../../lessons/format/lesson.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { setUiState } from '../../app/store/playground-store.ts';
import { Icon } from '../components/Icon.tsx';

/** Opens "Try to break it" for a lesson that uses it. The lesson continues when that view is closed. */
export function SearchButton({ lesson }: { readonly lesson: Lesson }) {
  const { store } = usePage().playground;
  const { header } = useStrings();
  return lesson.search === true ? (
    <button type="button" className="btn lesson-search" onClick={() => setUiState(store, { dialog: 'breakIt' })}>
      <Icon name="bolt" size={14} />
      {header.breakIt}
    </button>
  ) : null;
}
