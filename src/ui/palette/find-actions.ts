import type { PaletteAction } from './action.ts';

/** The maximum number of results. */
export const MOST_FOUND = 60;
/** A keyword match ranks below a word match and above a substring match. */
const BY_OTHER_WORD = 1.5;

/**
 * Returns the actions that contain every word of the query, with prefix matches first and otherwise in their original
 * order. `others` holds the same actions in another language, so that `kill` matches on a Korean page.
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

/** Returns 0 for a whole word, 1 for a prefix, 2 for a substring and null for no match. */
function rankOf(text: string, word: string): 0 | 1 | 2 | null {
  const padded = ` ${text} `;
  if (padded.includes(` ${word} `)) return 0;
  if (padded.includes(` ${word}`)) return 1;
  return text.includes(word) ? 2 : null;
}
