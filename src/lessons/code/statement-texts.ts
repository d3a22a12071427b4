import { catalog } from '../../engine/kernel/language.ts';
import { statementTextsInEnglish } from './statement-texts-en.ts';
import { statementTextsInKorean } from './statement-texts-ko.ts';

export const STATEMENT_TEXTS = catalog({ en: statementTextsInEnglish, ko: statementTextsInKorean });
