import type { Language } from '../../projection/narration/sentence.ts';
import { TERM_FACTS } from './term-facts.ts';
import { TERM_IDS, type Explanations, type TermId } from '../i18n/terms.ts';

/** Searches the glossary. Matches in a name come before matches in a definition, and each group is alphabetical. */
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

/** Removes spaces and case, so that 하이 워터마크 matches 하이워터마크. */
function squeezed(text: string): string {
  return text.toLowerCase().replaceAll(/\s+/g, '');
}
