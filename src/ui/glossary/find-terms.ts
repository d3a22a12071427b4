import { TERM_INFO } from './term-info.ts';
import { TERM_IDS, type Explanations, type TermId } from '../i18n/terms.ts';
import type { Language } from '../../engine/kernel/language.ts';

/** Searches the glossary. Matches in a name come before matches in a definition, and each group is alphabetical. */
export function findTerms(explanations: Explanations, language: Language, query: string): readonly TermId[] {
  const part = normalize(query);
  const byName = TERM_IDS.toSorted((a, b) => explanations[a].name.localeCompare(explanations[b].name, language));
  const isNamed = (id: TermId): boolean =>
    normalize(`${explanations[id].name} ${TERM_INFO[id].kafka} ${TERM_INFO[id].withZooKeeper ?? ''} ${id}`).includes(
      part,
    );
  return [
    ...byName.filter(isNamed),
    ...byName.filter((id) => !isNamed(id) && normalize(explanations[id].text).includes(part)),
  ];
}

/** Removes spaces and case, so that 하이 워터마크 matches 하이워터마크. */
function normalize(text: string): string {
  return text.toLowerCase().replaceAll(/\s+/g, '');
}
