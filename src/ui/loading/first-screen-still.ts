import type { Preferences } from '../../app/store/playground-store.ts';
import { RUNS_DATABASE } from '../../runtime/api/runs-database.ts';

export type StillLayout = 'wide' | 'phone';

/** Returns the path of a still below `public/`. */
export function stillPath(layout: StillLayout, { language, theme }: Pick<Preferences, 'language' | 'theme'>): string {
  return `stills/${layout}-${language}-${theme}.webp`;
}

/** Returns whether the page will open what the still shows: the default cluster in KRaft mode, in Replicas. */
export async function opensFirstScreen(
  { search, hash }: Pick<Location, 'search' | 'hash'>,
  { mode, level, projector }: Preferences,
): Promise<boolean> {
  const query = new URLSearchParams(search);
  if (hash !== '' || query.has('embed') || query.has('handout')) return false;
  if (mode === 'zookeeper' || level === 'detailed' || projector === true) return false;
  return !(await mayHaveStoredRun());
}

async function mayHaveStoredRun(): Promise<boolean> {
  try {
    return (await indexedDB.databases()).some(({ name }) => name === RUNS_DATABASE);
  } catch (error) {
    // A browser that blocks storage has no run to resume. One that cannot list its databases may have.
    return !(error instanceof DOMException);
  }
}
