import { Scalar, visit, type Document } from 'yaml';

/** Matches the characters that YAML forbids or that some YAML parsers treat as a line break. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\u2028\u2029\uFEFF\uFFFE\uFFFF]/gu;

/** Quotes a word for bash. The result is one line of printable characters. */
export function shellQuote(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  const quoted = `'${toArgument(word).replaceAll("'", `'\\''`)}'`;
  return quoted.replaceAll(UNPRINTABLE, (character) => {
    const bytes = Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`);
    return `'$'${bytes.join('')}''`;
  });
}

/** Replaces NUL and unpaired surrogates, which a program's argument cannot contain, with U+FFFD. */
export function toArgument(text: string): string {
  return text.replaceAll(/[\0\p{Cs}]/gu, '\uFFFD');
}

/** Compose substitutes `$NAME` in every value, so a literal dollar sign is doubled. */
export function escapeDollars(text: string): string {
  return text.replaceAll('$', '$$$$');
}

/** Returns the text of a YAML comment with exactly these lines. */
export function comment(lines: readonly string[]): string {
  return lines.map((line) => ` ${line.replaceAll(UNPRINTABLE, unicodeEscape)}`).join('\n');
}

/** Serializes a document. Plain strings with unprintable characters are double-quoted and escaped. */
export function yamlText(document: Document): string {
  visit(document, {
    Scalar(_, node) {
      if (node.type === undefined && typeof node.value === 'string' && node.value.search(UNPRINTABLE) >= 0)
        node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  // The library escapes only what JSON does.
  return document
    .toString({ lineWidth: 0, doubleQuotedAsJSON: true })
    .replaceAll(UNPRINTABLE, (character) => (character === '\n' ? character : unicodeEscape(character)));
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
