import { TERM_IDS, TERMS, type TermId } from '../i18n/terms.ts';
import { catalog, inEachLanguage, type Language } from '../../engine/kernel/language.ts';

/** A piece of text, with its glossary term if it is one. */
export interface MarkedPart {
  readonly text: string;
  readonly term: TermId | null;
}

/** Excludes matches inside a longer word, a name such as `orders-0`, a path or a config. */
const BEFORE = '(?<![\\p{L}\\p{N}_/.-])';
const AFTER = catalog({
  en: '(?![\\p{L}\\p{N}_/=-]|\\.[\\p{L}\\p{N}])',
  ko: '(?![\\p{L}\\p{N}_/=-]|\\.[\\p{L}\\p{N}])|(?=PARTICLE)',
});

/** The particles and copula forms that can follow a noun within a Korean word. */
const PARTICLE =
  '(?:은|는|이|가|을|를|의|에|에서|에게|와|과|도|만|로|으로|부터|까지|마다|보다|처럼|들|들이|들은|들을|별|라고|이라고|입니다|이며|이고|인|였던|이던|하지|하지만|이나|나|뿐|끼리)(?![\\p{L}\\p{N}])';

const PATTERNS = inEachLanguage(patternOf);

/**
 * Builds a pattern with one group per term. Longer forms come first, so that "leader epoch" does not match as "leader".
 */
function patternOf(language: Language): RegExp {
  const forms = inOrder(language).map((id) => `(${TERMS[id][language]})`);
  const after = AFTER[language].replace('PARTICLE', PARTICLE);
  return new RegExp(`${BEFORE}(?:${forms.join('|')})(?:${after})`, 'giu');
}

function inOrder(language: Language): readonly TermId[] {
  return TERM_IDS.toSorted((a, b) => TERMS[b][language].length - TERMS[a][language].length);
}

const IDS = inEachLanguage(inOrder);

/** Marks the first use of each term. `seen` holds the terms used earlier in the paragraph and is updated. */
export function markTerms(language: Language, text: string, seen = new Set<TermId>()): readonly MarkedPart[] {
  const parts: MarkedPart[] = [];
  let end = 0;
  for (const match of text.matchAll(PATTERNS[language])) {
    const term = IDS[language][match.slice(1).findIndex((group) => group !== undefined)];
    if (term === undefined || seen.has(term)) continue;
    seen.add(term);
    if (match.index > end) parts.push({ text: text.slice(end, match.index), term: null });
    parts.push({ text: match[0], term });
    end = match.index + match[0].length;
  }
  if (end < text.length) parts.push({ text: text.slice(end), term: null });
  return parts;
}
