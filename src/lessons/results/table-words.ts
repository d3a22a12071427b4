import { catalog } from '../../engine/kernel/language.ts';
import { tableWordsEn } from './table-words-en.ts';
import { tableWordsKo } from './table-words-ko.ts';

/** The words of the results table, which the page and the command line share. */
export const TABLE_WORDS = catalog({ en: tableWordsEn, ko: tableWordsKo });

export type TableWords = typeof tableWordsEn;
