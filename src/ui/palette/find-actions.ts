import type { PaletteAction } from './action.ts';

/** More are not listed. */
export const MOST_FOUND = 60;
/** Behind an action that has the word itself, and before one that has it only within another. */
const BY_OTHER_WORD = 1.5;

/**
 * Actions that have every word of what is wanted, in any order; those where the words begin words come first, and else their order stays. `others` are the same actions
 * in another language, so that `kill` is found on a Korean page.
 */
export function findActions(
  actions: readonly PaletteAction[],
  others: readonly PaletteAction[],
  wanted: string,
): readonly PaletteAction[] {
  const words = wanted
    .toLowerCase()
    .split(/[\s…]+/)
    .filter((word) => word !== '');
  if (words.length === 0) return actions.slice(0, MOST_FOUND);
  const ranked = actions.flatMap((action, i) => {
    const textBy = (of: (one: PaletteAction) => string): string =>
      [action, others[i]]
        .map((one) => (one === undefined ? '' : of(one)))
        .join(' ')
        .replaceAll('…', ' ')
        .toLowerCase();
    const text = textBy((one) => `${one.about} ${one.text} ${one.hint}`);
    const also = textBy((one) => one.also ?? '');
    const ranks = words.map((word) => rankOf(text, word) ?? (rankOf(also, word) === null ? null : BY_OTHER_WORD));
    return ranks.includes(null) ? [] : [{ action, rank: ranks.reduce<number>((sum, rank) => sum + (rank ?? 0), 0) }];
  });
  return ranked
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, MOST_FOUND)
    .map(({ action }) => action);
}

/** 0: a whole word; 1: the beginning of one; 2: somewhere within; null: nowhere. */
function rankOf(text: string, word: string): 0 | 1 | 2 | null {
  const padded = ` ${text} `;
  if (padded.includes(` ${word} `)) return 0;
  if (padded.includes(` ${word}`)) return 1;
  return text.includes(word) ? 2 : null;
}
