/** The role of a span, which the page shows as a colour. `leader` is reserved for leaders and their epochs. */
export type Tone = 'plain' | 'strong' | 'leader' | 'isr' | 'out' | 'stale' | 'control' | 'water';

export interface Span {
  readonly text: string;
  readonly tone: Tone;
}

/** One or more sentences, as styled spans. */
export type Sentence = readonly Span[];

export type Piece = string | number | Span;

export function span(tone: Tone, text: string | number): Span {
  return { text: String(text), tone };
}

/** A tagged template that builds a `Sentence`, preserving the tones of interpolated spans. */
export function say(strings: TemplateStringsArray, ...pieces: readonly Piece[]): Sentence {
  return joinPlain(
    strings.flatMap((text, i) => [plain(text), ...(i < pieces.length ? [toSpan(pieces[i] ?? '')] : [])]),
  );
}

export function toSpan(piece: Piece): Span {
  return typeof piece === 'object' ? piece : plain(String(piece));
}

function plain(text: string): Span {
  return { text, tone: 'plain' };
}

/** Drops empty spans and merges adjacent spans with the same tone. */
export function joinPlain(spans: readonly Span[]): Sentence {
  const joined: Span[] = [];
  for (const next of spans) {
    const last = joined[joined.length - 1];
    if (next.text === '') continue;
    if (last !== undefined && last.tone === next.tone)
      joined[joined.length - 1] = { text: last.text + next.text, tone: last.tone };
    else joined.push(next);
  }
  return joined;
}

/** Returns the unstyled text, for terminals and screen readers. */
export function plainText(sentence: Sentence): string {
  return sentence.map((part) => part.text).join('');
}
