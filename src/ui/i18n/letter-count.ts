/** A Korean syllable counts as two letters. */
const SYLLABLES = /[가-힣]/g;

/** Returns the length of a text in Latin letters. */
export function letterCount(text: string): number {
  return text.length + (text.match(SYLLABLES)?.length ?? 0);
}
