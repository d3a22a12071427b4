import { TERM_IDS, TERMS, type TermId } from '../i18n/terms.ts';
import type { Sense } from '../../lessons/format/senses.ts';
import { chooseSense } from './choose-sense.ts';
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

/** The terms with which a longer term begins. They are tried last, so that "leader epoch" does not match as "leader". */
const PREFIXES: readonly TermId[] = [
  'broker',
  'commit',
  'consumer',
  'controller',
  'fencing',
  'idempotence',
  'leader',
  'log',
  'producer',
  'record',
  'transaction',
];
const IDS = [...TERM_IDS.filter((id) => !PREFIXES.includes(id)), ...PREFIXES];

const PATTERNS = inEachLanguage(patternOf);

/** Builds a pattern with one group per term. */
function patternOf(language: Language): RegExp {
  const forms = IDS.map((id) => `(${TERMS[id][language]})`);
  const after = AFTER[language].replace('PARTICLE', PARTICLE);
  return new RegExp(`${BEFORE}(?:${forms.join('|')})(?:${after})`, 'giu');
}

interface TextContext {
  /** The terms used earlier in the paragraph. The set is updated. */
  readonly seen?: Set<TermId>;
  readonly senses?: readonly Sense[];
  /** The whole sentence, if the text is only a piece of one. */
  readonly sentence?: string;
}

/** Marks the first use of each term. */
export function markTerms(
  language: Language,
  text: string,
  { seen = new Set(), senses = [], sentence }: TextContext = {},
): readonly MarkedPart[] {
  const parts: MarkedPart[] = [];
  let end = 0;
  for (const match of text.matchAll(PATTERNS[language])) {
    const usual = IDS[match.slice(1).findIndex((group) => group !== undefined)];
    if (usual === undefined) continue;
    const term = chooseSense(usual, sentence ?? sentenceAt(text, match.index), senses);
    if (term === null || seen.has(term)) continue;
    seen.add(term);
    if (match.index > end) parts.push({ text: text.slice(end, match.index), term: null });
    parts.push({ text: match[0], term });
    end = match.index + match[0].length;
  }
  if (end < text.length) parts.push({ text: text.slice(end), term: null });
  return parts;
}

function sentenceAt(text: string, index: number): string {
  const end = text.indexOf('. ', index);
  return text.slice(text.lastIndexOf('. ', index) + 1, end < 0 ? undefined : end);
}
