import type { Language } from '../../projection/narration/sentence.ts';
import { TERM_FACTS } from './term-facts.ts';
import { TERM_IDS, type Explanations, type TermId } from '../i18n/terms.ts';

/** Terms whose name or name in Kafka has what is wanted come first, then those that only speak of it; each part in the order of names. */
export function findTerms(explanations: Explanations, language: Language, wanted: string): readonly TermId[] {
  const part = squeezed(wanted);
  const byName = TERM_IDS.toSorted((a, b) => explanations[a].name.localeCompare(explanations[b].name, language));
  const isNamed = (id: TermId): boolean =>
    squeezed(`${explanations[id].name} ${TERM_FACTS[id].kafka} ${id}`).includes(part);
  return [
    ...byName.filter(isNamed),
    ...byName.filter((id) => !isNamed(id) && squeezed(explanations[id].text).includes(part)),
  ];
}

/** Spaces and capitals do not count: 하이 워터마크 is found as 하이워터마크. */
function squeezed(text: string): string {
  return text.toLowerCase().replaceAll(/\s+/g, '');
}
