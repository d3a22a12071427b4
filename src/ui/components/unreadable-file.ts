import { createStore } from 'zustand/vanilla';
import { checkForUpdate } from '../../offline/updates.ts';

/** The latest file that was rejected outside a dialog. */
export const unreadableFile = createStore<{ readonly id: number; readonly name: string } | null>(() => null);

/** Makes the page offer a newer version for this file, if there is one. */
export function reportUnreadableFile(name: string): void {
  unreadableFile.setState((before) => ({ id: (before?.id ?? 0) + 1, name }), true);
  checkForUpdate();
}
