import { readDroppedFile, type InputFile } from '../../../app/files/dropped-file.ts';
import { isImportFormat, readImportText } from '../../../app/files/parse-import.ts';
import type { Playground } from '../../../app/playground.ts';
import { showFiles } from '../../../app/store/panels.ts';
import { setUiState, type DialogName } from '../../../app/store/playground-store.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { teachingDialogFor } from '../../../app/files/teaching-files.ts';
import { showNotice } from '../../components/notices.ts';
import type { Dictionary } from '../../i18n/en.ts';

/**
 * Opens a dropped file: a Kafka file in the Files panel, and a lesson, scenario or tool output in its dialog. Shows a
 * notice for anything else.
 */
export async function openDroppedFile(
  given: InputFile,
  { store, session }: Playground,
  strings: Dictionary,
): Promise<void> {
  const read = await readDroppedFile(given);
  const text = !read.ok && read.reason === 'notKafka' ? await readImportText(given) : null;
  const dialog = text === null ? null : dialogFor(given.name, text);
  if (text !== null && dialog !== null) {
    if (session.can.manageRun) setUiState(store, { menu: null, dialog, given: text });
    else showNotice({ kind: 'refused', text: strings.served.cannotOpen });
    return;
  }
  if (!read.ok) {
    showNotice({ kind: 'refused', text: strings.files.refusals[read.reason](read.name, byteSize(read.sizeBytes)) });
    return;
  }
  showFiles(store, store.getState().uiState.files?.host ?? '', read.file);
}

/** Returns the dialog that opens a text file, or null if none does. */
function dialogFor(name: string, text: string): DialogName | null {
  return teachingDialogFor(text) ?? (/\.json$/i.test(name) || isImportFormat(text) ? 'open' : null);
}
