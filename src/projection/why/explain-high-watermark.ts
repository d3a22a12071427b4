import type { Language, Sentence } from '../narration/sentence.ts';
import { highWatermarkEnglish } from './high-watermark-en.ts';
import { highWatermarkKorean } from './high-watermark-ko.ts';
import type { HighWatermarkFact } from './why-view.ts';
import type { HighWatermarkTemplates } from './templates.ts';

/** High watermark strings are in the initial bundle. All other explanation strings load on demand. */
export const HIGH_WATERMARK_TEMPLATES: Readonly<Record<Language, HighWatermarkTemplates>> = {
  en: highWatermarkEnglish,
  ko: highWatermarkKorean,
};

export function formatHighWatermarkFact(language: Language, fact: HighWatermarkFact): Sentence {
  return (HIGH_WATERMARK_TEMPLATES[language].facts[fact.type] as (fact: HighWatermarkFact) => Sentence)(fact);
}
