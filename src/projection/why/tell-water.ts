import type { Language, Sentence } from '../narration/sentence.ts';
import { waterEnglish } from './water-english.ts';
import { waterKorean } from './water-korean.ts';
import type { WaterFact } from './why-view.ts';
import type { WaterWords } from './words.ts';

/** High watermark strings are in the initial bundle. All other explanation strings load on demand. */
export const WATER_WORDS: Readonly<Record<Language, WaterWords>> = { en: waterEnglish, ko: waterKorean };

export function tellWater(language: Language, fact: WaterFact): Sentence {
  return (WATER_WORDS[language].facts[fact.type] as (fact: WaterFact) => Sentence)(fact);
}
