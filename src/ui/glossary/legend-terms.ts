import type { Dictionary } from '../i18n/en.ts';
import type { TermId } from '../i18n/terms.ts';

type LegendWords = Dictionary['stage']['legend'];

const EXPLAINED: readonly (readonly [keyof LegendWords, TermId])[] = [
  ['committed', 'highWatermark'],
  ['dry', 'highWatermark'],
  ['open', 'transaction'],
  ['cleaned', 'compaction'],
  ['segment', 'segment'],
  ['leader', 'leader'],
  ['isr', 'isr'],
  ['out', 'isr'],
  ['ghost', 'zombie'],
  ['coming', 'reassignment'],
  ['going', 'reassignment'],
  ['produce', 'producer'],
  ['data', 'batch'],
  ['control', 'controller'],
  ['zk', 'zooKeeper'],
];

/** Returns the glossary term that explains a legend entry. */
export function legendTerm(words: LegendWords, text: string): TermId | undefined {
  return EXPLAINED.find(([entry]) => words[entry] === text)?.[1];
}
