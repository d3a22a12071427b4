import { catalog } from '../../engine/kernel/language.ts';
import { manualEn } from './strings-en.ts';
import { manualKo } from './strings-ko.ts';

export const MANUAL_STRINGS = catalog({ en: manualEn, ko: manualKo });
