/** The role of a span, which the page shows as a colour. `leader` is reserved for leaders and their epochs. */
export type Tone = 'plain' | 'strong' | 'leader' | 'isr' | 'out' | 'stale' | 'control' | 'water';

export interface Span {
  readonly text: string;
  readonly tone: Tone;
  /** The glossary term that the whole span stands for, if its text does not spell the term out. */
  readonly term?: 'leaderEpoch';
  /** This is set on the first span after the headline. */
  readonly startsDetail?: true;
}

/** A template puts this after its first sentence, if the narrator shows the rest as the second line. */
export const DETAIL: Span = { text: '', tone: 'plain', startsDetail: true };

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
    if (next.text === '' && next.startsDetail !== true) continue;
    if (last !== undefined && last.tone === next.tone && next.startsDetail !== true)
      joined[joined.length - 1] = { ...last, text: last.text + next.text };
    else joined.push(next);
  }
  return joined;
}

/** Returns the unstyled text, for terminals and screen readers. */
export function plainText(sentence: Sentence): string {
  return sentence.map((part) => part.text).join('');
}

/** Returns the unstyled text before and after `DETAIL`. */
export function headlineAndDetail(sentence: Sentence): { readonly headline: string; readonly detail: string } {
  const index = sentence.findIndex(({ startsDetail }) => startsDetail === true);
  const end = index < 0 ? sentence.length : index;
  return { headline: plainText(sentence.slice(0, end)), detail: plainText(sentence.slice(end)).trim() };
}
