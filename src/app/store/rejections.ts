import { type LocalizedText, catalog, localize } from '../../engine/kernel/language.ts';
import { rejectionsEn } from './rejections-en.ts';
import { rejectionsKo } from './rejections-ko.ts';

const REJECTIONS = catalog({ en: rejectionsEn, ko: rejectionsKo });

export function rejectionText(reason: keyof typeof rejectionsEn): LocalizedText {
  return localize(REJECTIONS, (words) => words[reason]);
}
