import { readDroppedFile, type InputFile } from '../../../app/files/dropped-file.ts';
import { isImportFormat, readImportText } from '../../../app/files/parse-import.ts';
import type { Playground } from '../../../app/playground.ts';
import { showFiles } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { unwrapJson } from '../../../scenario/format/saved-text.ts';
import { showNotice } from '../../components/notices.ts';
import type { Dictionary } from '../../i18n/en.ts';

/**
 * Opens a dropped file: a Kafka file in the Files panel, and a lesson, scenario or tool output in its dialog. Shows a
 * notice for anything else.
 */
export async function openDroppedFile(given: InputFile, { store }: Playground, strings: Dictionary): Promise<void> {
  const read = await readDroppedFile(given);
  const text = !read.ok && read.reason === 'notKafka' ? await readImportText(given) : null;
  if (text !== null && isLesson(text)) {
    setUiState(store, { menu: null, dialog: 'writeLesson', given: text });
    return;
  }
  if (text !== null && (/\.json$/i.test(given.name) || isImportFormat(text))) {
    setUiState(store, { menu: null, dialog: 'open', given: text });
    return;
  }
  if (!read.ok) {
    showNotice({ kind: 'refused', text: strings.files.refusals[read.reason](read.name, byteSize(read.sizeBytes)) });
    return;
  }
  showFiles(store, store.getState().uiState.files?.host ?? '', read.file);
}

/** Returns whether the text looks like a lesson. The lesson editor reports any errors. */
function isLesson(text: string): boolean {
  try {
    const value: unknown = JSON.parse(unwrapJson(text));
    return typeof value === 'object' && value !== null && 'prediction' in value && 'task' in value;
  } catch {
    return false;
  }
}
