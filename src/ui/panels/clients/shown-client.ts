import { inspected } from '../../../app/store/inspected.ts';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';

/** Returns the selected group or the selected consumer's group, or null if something else is selected. */
export function shownGroup(state: PlaygroundState): string | null {
  const subject = state.uiState.inspector === null ? state.uiState.selected : inspected(state);
  if (subject?.kind === 'group') return subject.group;
  return state.view.consumers.find(({ host }) => subject?.kind === 'machine' && host === subject.host)?.group ?? null;
}
