import { useMemo } from 'react';
import type { Sentence, Tone } from '../../projection/narration/sentence.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';

const TONES: Readonly<Record<Tone, string | undefined>> = {
  plain: undefined,
  strong: 'var(--ink)',
  leader: 'var(--leader)',
  isr: 'var(--isr)',
  out: 'var(--out)',
  stale: 'var(--stale)',
  control: 'var(--control)',
  water: 'var(--surf)',
};

/** Renders a coloured sentence. Its terms show definitions but are not tab stops, because there are many sentences. */
export function NarratedSentence({ sentence }: { readonly sentence: Sentence }) {
  const language = usePlayground((state) => state.preferences.language);
  const marked = useMemo(() => {
    const context = { seen: new Set<TermId>(), sentence: sentence.map(({ text }) => text).join('') };
    return sentence.map(({ text, term }) =>
      term === undefined ? markTerms(language, text, context) : [{ text, term }],
    );
  }, [language, sentence]);
  return (
    <>
      {sentence.map((part, i) => {
        const color = TONES[part.tone];
        return color === undefined ? (
          <span key={i}>
            <Marked parts={marked[i] ?? []} within="control" />
          </span>
        ) : (
          <em key={i} style={{ color }}>
            <Marked parts={marked[i] ?? []} within="control" />
          </em>
        );
      })}
    </>
  );
}
