import { catalog } from '../../engine/kernel/language.ts';
import { drillEn } from './drill-words-en.ts';
import { drillKo } from './drill-words-ko.ts';

export const DRILL_WORDS = catalog({ en: drillEn, ko: drillKo });
