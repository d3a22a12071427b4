import type { Preferences } from '../../app/store/playground-store.ts';
import { mayHaveStoredRun } from '../../app/session/may-have-stored-run.ts';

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
