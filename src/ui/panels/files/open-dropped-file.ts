import { readDroppedFile, type InputFile } from '../../../app/files/dropped-file.ts';
import { isImportFormat, readImportText } from '../../../app/files/parse-import.ts';
import type { Playground } from '../../../app/playground.ts';
import { showFiles } from '../../../app/store/panels.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { teachingDialogFor } from '../../../app/files/teaching-files.ts';
import { showNotice } from '../../components/notices.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { fileKindOf } from '../../../projection/files/decode-file.ts';
import { reportUnreadableFile } from '../../components/unreadable-file.ts';
import { addImportFiles } from '../../components/add-import-files.ts';

/** Opens dropped files. Several text files, and any that are dropped on the import dialog, describe one cluster. */
export async function openDroppedFiles(
  files: readonly InputFile[],
  playground: Playground,
  strings: Dictionary,
): Promise<void> {
  const [first] = files;
  const areParts =
    files.length > 1 &&
    files.some(({ name }) => fileKindOf(name) === 'unknown') &&
    !files.some(({ name }) => fileKindOf(name) === 'log');
  if (areParts || playground.store.getState().uiState.dialog === 'open')
    await addImportFiles(files, playground, strings);
  else if (first !== undefined) await openDroppedFile(first, playground, strings);
}

/**
 * Opens a dropped file: a Kafka file in the Files panel, and a lesson, scenario or cluster description in its dialog. Shows a
 * notice for anything else.
 */
export async function openDroppedFile(given: InputFile, playground: Playground, strings: Dictionary): Promise<void> {
  const { store } = playground;
  const read = await readDroppedFile(given);
  const text = !read.ok && read.reason === 'notKafka' ? await readImportText(given) : null;
  if (text !== null && hasDialog(given.name, text)) return addImportFiles([given], playground, strings);
  if (!read.ok) {
    showNotice({ kind: 'refused', text: strings.files.refusals[read.reason](read.name, byteSize(read.sizeBytes)) });
    reportUnreadableFile(read.name);
    return;
  }
  showFiles(store, store.getState().uiState.files?.host ?? '', { dropped: read.file });
}

/** Returns whether a dialog opens a text file, if only to say what is wrong with it. */
function hasDialog(name: string, text: string): boolean {
  return /\.(json|ya?ml|properties|env)$/i.test(name) || teachingDialogFor(text) !== null || isImportFormat(text);
}
