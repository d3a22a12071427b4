import type { PlaygroundState } from './playground-store.ts';

/** Returns whether the Cluster level draws a run with hardware, which shows rates instead of single messages. */
export function showsLoad({ uiState, view }: Pick<PlaygroundState, 'uiState' | 'view'>): boolean {
  return uiState.level === 'cluster' && view.run.hardware !== undefined;
}
