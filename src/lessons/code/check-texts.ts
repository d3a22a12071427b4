import { catalog } from '../../engine/kernel/language.ts';
import { checkTextsInEnglish } from './check-texts-en.ts';
import { checkTextsInKorean } from './check-texts-ko.ts';

export const CHECK_TEXTS = catalog({ en: checkTextsInEnglish, ko: checkTextsInKorean });
