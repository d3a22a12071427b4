/** A number as a spreadsheet shortens it, such as `2.02E+09`, `2,02e+09`, `2E+09` or `2.02E9`. Its last digits are lost. */
export const ROUNDED_NUMBER = /(?<![a-z\d])\d{1,3}(?:[.,]\d+E\+?|E\+)\d{1,3}(?![a-z\d])/gi;

/** Turns full-width digits, letters and signs into their ASCII forms. */
export function toHalfWidth(text: string): string {
  return text.replaceAll(/[\uFF01-\uFF5E]/g, (character) => character.normalize('NFKC'));
}

/** Returns the first number in a text that a spreadsheet has rounded, or an empty string. */
export function roundedNumberIn(text: string): string {
  return toHalfWidth(text).match(ROUNDED_NUMBER)?.[0] ?? '';
}
