import type { Language } from '../projection/narration/sentence.ts';
import { runStringsEn, type RunStrings } from './run-strings-en.ts';
import { runStringsKo } from './run-strings-ko.ts';

export const RUN_STRINGS: Readonly<Record<Language, RunStrings>> = { en: runStringsEn, ko: runStringsKo };
