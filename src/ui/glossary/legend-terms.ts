import type { Dictionary } from '../i18n/en.ts';
import type { TermId } from '../i18n/terms.ts';

type LegendStrings = Dictionary['stage']['legend'];

const EXPLAINED: readonly (readonly [keyof LegendStrings, TermId])[] = [
  ['committed', 'highWatermark'],
  ['uncommitted', 'highWatermark'],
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
export function legendTerm(strings: LegendStrings, text: string): TermId | undefined {
  return EXPLAINED.find(([entry]) => strings[entry] === text)?.[1];
}
