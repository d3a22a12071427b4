import { LANGUAGES, type LocalizedText } from '../../engine/kernel/language.ts';

/** A word, a number such as `1.5` or `-1`, or a symbol such as `<`. Punctuation and quotes are none of these. */
const WORD = /-?\d+(?:[.,]\d+)*|[\p{L}\p{M}]+(?:'\p{L}+)?|[\p{S}%]/gu;

const NUMBER_OR_SYMBOL = /[\d\p{S}%]/u;
const NEGATION = /n't$|^(no|not|non|never|none|nothing|neither|nor|cannot|안|못)$|않|없|아[니닌닙]|못[하한합할]/;

/** Words whose presence can make another answer right: numbers, symbols, negations, conditions and quantities. */
const DECISIVE_WORDS = [
  NUMBER_OR_SYMBOL,
  NEGATION,
  /^(without|except|instead|false|wrong|incorrect|fails?)$/,
  /^(if|unless|when|while|until|before|after|once|again|still|with|and|or|but)$/,
  /^(all|any|some|only|both|each|every|always|most|least|more|less|other|first|last|next|old|new|one|two|second|three)$/,
  /^(전|후|뒤|때|다시|아직|모두|모든|일부|항상|다른|첫|마지막|다음|새|두|세)$|(면|만|전에|후에|뒤에)$/,
];

/** A shorter word is too often one letter away from another word. */
const MIN_TYPO_LETTERS = 4;

/** Returns whether two texts differ in no more than case, spaces and punctuation. */
export function isSameText(a: LocalizedText, b: LocalizedText): boolean {
  return holdsInTranslations(a, b, hasSameLetters);
}

/**
 * Returns whether one text is plainly the other in a better form: it has typos repaired, and words either added or left
 * out. A replaced word makes another text, since nothing here can tell a synonym from an opposite.
 *
 * | “Is the recrod lost” becomes | Rewording |
 * | ---------------------------- | --------- |
 * | Is the record lost for good? | yes       |
 * | Is the record kept?          | no        |
 * | Is the record not lost?      | no        |
 * | Is record 2 lost?            | no        |
 */
export function isRewording(a: LocalizedText, b: LocalizedText): boolean {
  return holdsInTranslations(
    a,
    b,
    (first, second) => hasSameLetters(first, second) || onlyAddsWords(first, second) || onlyAddsWords(second, first),
  );
}

/** Returns false if two answers plainly differ, because they have other numbers or only one of them is negated. */
export function mayMeanTheSame(a: LocalizedText, b: LocalizedText): boolean {
  const factsOf = (words: readonly string[]): string =>
    [words.some((word) => NEGATION.test(word)), ...words.filter((word) => NUMBER_OR_SYMBOL.test(word))].join(' ');
  return holdsInTranslations(a, b, (first, second) => factsOf(first) === factsOf(second));
}

/** A text without a translation is the same in every language, so it is compared with each of the other's. */
function holdsInTranslations(
  a: LocalizedText,
  b: LocalizedText,
  holds: (first: readonly string[], second: readonly string[]) => boolean,
): boolean {
  const results = LANGUAGES.map((language) => holds(wordsOf(a[language]), wordsOf(b[language])));
  const areTranslated = [a, b].every((text) => LANGUAGES.some((language) => text[language] !== text.en));
  return areTranslated ? results.every(Boolean) : results.some(Boolean);
}

function wordsOf(text: string): readonly string[] {
  return text.normalize('NFKC').toLowerCase().replaceAll('’', "'").match(WORD) ?? [];
}

function hasSameLetters(first: readonly string[], second: readonly string[]): boolean {
  // The space in "1, 2" matters.
  const joined = (words: readonly string[]): string => words.join(' ').replaceAll(/(?<!\d) | (?!\d)/g, '');
  return joined(first) === joined(second);
}

/** Returns whether the longer text has the words of the shorter one in order, and no decisive word besides. */
function onlyAddsWords(shorter: readonly string[], longer: readonly string[]): boolean {
  let foundCount = 0;
  for (const word of longer) {
    const wanted = shorter[foundCount];
    if (word === wanted) foundCount += 1;
    else if (isDecisive(word)) return false;
    else if (wanted !== undefined && !isDecisive(wanted) && isTypo(word, wanted)) foundCount += 1;
  }
  return foundCount === shorter.length && foundCount > 0;
}

function isDecisive(word: string): boolean {
  return DECISIVE_WORDS.some((pattern) => pattern.test(word));
}

/** Returns whether a letter after the first is added, changed, or swapped with the next. Hangul counts by its letters. */
function isTypo(word: string, other: string): boolean {
  const [a, b] = [word.normalize('NFD'), other.normalize('NFD')];
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  if (at === 0 || Math.min(a.length, b.length) < MIN_TYPO_LETTERS) return false;
  const isRestEqual = (skippedInA: number, skippedInB: number): boolean =>
    a.slice(at + skippedInA) === b.slice(at + skippedInB);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at] && isRestEqual(2, 2);
  return isRestEqual(1, 0) || isRestEqual(0, 1) || isRestEqual(1, 1) || isSwapped;
}
