export interface JavaToken {
  readonly kind: 'plain' | 'string' | 'keyword' | 'call';
  readonly text: string;
}

const STRING = String.raw`"(?:[^"\\]|\\.)*"`;
const KEYWORD = String.raw`\b(?:var|new|while|true|for|if|else|continue|break|try|catch)\b`;
/** The methods that act on Kafka, the database or the pool. */
const CALL = String.raw`(?<=\b(?:consumer|producer|db|pool|shop|fraud)\.)\w+`;
const TOKEN = new RegExp(`(${STRING})|(${KEYWORD})|(${CALL})`);
const KINDS = ['plain', 'string', 'keyword', 'call'] as const;

/** Splits a line of Java for colouring. The tokens' texts add up to the line. */
export function javaTokens(line: string): readonly JavaToken[] {
  // `split` returns the text before each match, followed by one entry for each group.
  const parts: readonly (string | undefined)[] = line.split(TOKEN);
  return parts.flatMap((text = '', i) => (text === '' ? [] : [{ kind: KINDS[i % KINDS.length] ?? 'plain', text }]));
}
