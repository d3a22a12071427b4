import type { ImportNote } from './import-notes.ts';
import { type LocalizedText, catalog, localize } from '../../engine/kernel/language.ts';
import { importNotesEn } from './import-notes-en.ts';
import { importNotesKo } from './import-notes-ko.ts';

const TEMPLATES = catalog({ en: importNotesEn, ko: importNotesKo });

/** Returns a note's text. Notes are shown before the cluster opens and are included in its scenario. */
export function noteStrings<Type extends ImportNote['type']>(
  note: ImportNote & { readonly type: Type },
): LocalizedText {
  return localize(TEMPLATES, (templates) => templates[note.type](note));
}
