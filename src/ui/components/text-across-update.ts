import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { download } from '../../downloads/download.ts';

/** The value is plain text, because a later version reads it. */
const KEY = 'highwater.textAcrossUpdate';

/** Saves the link or file that the open dialog could not read, for the page that the update loads. */
export function saveTextForUpdate(given: string): void {
  if (given !== '') withSessionStorage((storage) => storage.setItem(KEY, given));
}

/** Opens the text that the previous page saved, if any, in the dialog that reads it. */
export async function openTextFromUpdate(store: PlaygroundStore): Promise<void> {
  const given = withSessionStorage((storage) => storage.getItem(KEY));
  if (given === null) return;
  sessionStorage.removeItem(KEY);
  const { teachingDialogFor } = await download(() => import('../../app/files/teaching-files.ts'));
  setUiState(store, { dialog: teachingDialogFor(given) ?? 'open', given });
}

/** Returns null if the storage is blocked or full. The user then has to open the link or file again. */
function withSessionStorage<T>(work: (storage: Storage) => T): T | null {
  try {
    return work(sessionStorage);
  } catch (error) {
    if (error instanceof DOMException) return null;
    throw error;
  }
}
