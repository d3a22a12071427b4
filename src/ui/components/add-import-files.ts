import type { InputFile } from '../../app/files/dropped-file.ts';
import { isWholeRun, readImportText } from '../../app/files/parse-import.ts';
import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { showNotice } from './notices.ts';
import type { Dictionary } from '../i18n/en.ts';
import { teachingDialogFor } from '../../app/files/teaching-files.ts';
import { download } from '../../downloads/download.ts';

/** Opens the import dialog with these files, or adds them to it. A scenario, link or recording replaces its contents. */
export async function addImportFiles(
  files: readonly InputFile[],
  { store, session }: Playground,
  strings: Dictionary,
): Promise<void> {
  if (!session.can.manageRun) {
    showNotice({ kind: 'refused', text: strings.served.cannotOpen });
    return;
  }
  const texts = await Promise.all(files.map(readImportText));
  const added = files.flatMap(({ name }, i) => {
    const text = texts[i] ?? null;
    if (text === null) showNotice({ kind: 'refused', text: strings.sharing.openNoText(name) });
    return text === null ? [] : [{ name, text }];
  });
  const [first] = added;
  if (first === undefined) return;
  if (added.length > 1 && added.some(({ text }) => teachingDialogFor(text) === 'teaching')) {
    const { joinResultFiles } = await download(() => import('../../lessons/results/find-results.ts'));
    return setUiState(store, { menu: null, dialog: 'teaching', given: joinResultFiles(added), givenFiles: [] });
  }
  const teachingDialog = added.length === 1 ? teachingDialogFor(first.text) : null;
  const { dialog, given, givenFiles } = store.getState().uiState;
  const before = dialog === 'open' && !isWholeRun(given) ? { given, givenFiles } : { given: '', givenFiles: [] };
  // Each node's file may be called server.properties, so only the text identifies a file.
  const contents =
    added.length === 1 && (teachingDialog !== null || isWholeRun(first.text))
      ? { given: first.text, givenFiles: [] }
      : {
          ...before,
          givenFiles: [...new Map([...before.givenFiles, ...added].map((file) => [file.text, file])).values()],
        };
  setUiState(store, { menu: null, dialog: teachingDialog ?? 'open', ...contents });
}
