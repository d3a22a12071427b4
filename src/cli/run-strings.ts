import { runStringsEn } from './run-strings-en.ts';
import { runStringsKo } from './run-strings-ko.ts';
import { catalog } from '../engine/kernel/language.ts';

export const RUN_STRINGS = catalog({ en: runStringsEn, ko: runStringsKo });
