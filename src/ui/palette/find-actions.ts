import type { PaletteAction } from './action.ts';

/** The maximum number of results. */
export const MAX_RESULTS = 60;
/** A keyword match ranks below a word match and above a substring match. */
const KEYWORD_RANK = 1.5;

/**
 * Returns the actions that contain every word of the query, with exact and prefix matches first and otherwise in their original
 * order. `others` holds the same actions in another language, so that `kill` matches on a Korean page.
 */
export function findActions(
  actions: readonly PaletteAction[],
  others: readonly PaletteAction[],
  query: string,
): readonly PaletteAction[] {
  const strings = query
    .toLowerCase()
    .split(/[\s…]+/)
    .filter((word) => word !== '');
  if (strings.length === 0) return actions.slice(0, MAX_RESULTS);
  const ranked = actions.flatMap((action, i) => {
    const textBy = (of: (one: PaletteAction) => string): string =>
      [action, others[i]]
        .map((one) => (one === undefined ? '' : of(one)))
        .join(' ')
        .replaceAll('…', ' ')
        .toLowerCase();
    const text = textBy((one) => `${one.about} ${one.text} ${one.hint}`);
    const also = textBy((one) => one.also ?? '');
    const ranks = strings.map((word) => {
      const keywordRank = rankOf(also, word);
      return rankOf(text, word) ?? (keywordRank === null ? null : KEYWORD_RANK + keywordRank);
    });
    if (action.text.toLowerCase() === query.trim().toLowerCase()) return [{ action, rank: -1 }];
    // The start of a config's name, such as `segment`, counts as a whole word.
    if (action.text.startsWith(`${strings.join(' ')}.`)) return [{ action, rank: 0 }];
    return ranks.includes(null) ? [] : [{ action, rank: ranks.reduce<number>((sum, rank) => sum + (rank ?? 0), 0) }];
  });
  return ranked
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, MAX_RESULTS)
    .map(({ action }) => action);
}

/** Returns 0 for a whole word, 1 for a prefix, 2 for a substring and null for no match. */
function rankOf(text: string, word: string): 0 | 1 | 2 | null {
  const padded = ` ${text} `;
  if (padded.includes(` ${word} `)) return 0;
  if (padded.includes(` ${word}`)) return 1;
  return text.includes(word) ? 2 : null;
}
