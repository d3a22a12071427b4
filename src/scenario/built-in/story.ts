import type { Caption } from '../../engine/world/scenario.ts';
import type { Cued, CuedScenario } from '../format/cue.ts';
import type { Language } from '../../engine/kernel/language.ts';

interface Story {
  /** One sentence for the list of scenarios. */
  readonly summary: Caption['text'];
  readonly captions: readonly Cued<Caption>[];
}

/** Returns a scenario's captions, and a text that has the summary and each caption as a paragraph. */
export function story({ summary, captions }: Story): Required<Pick<CuedScenario, 'text' | 'captions'>> {
  const textIn = (language: Language): string =>
    [summary, ...captions.map(({ text }) => text)].map((text) => text[language]).join('\n\n');
  return { text: { en: textIn('en'), ko: textIn('ko') }, captions };
}
