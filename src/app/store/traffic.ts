import type { ListDelta } from '../../projection/view.ts';

/** The open branch's message counts per time bucket. They grow with every view, so they are kept outside the store. */
export interface Traffic {
  take(sent: ListDelta<number>): void;
  /**
   * Returns the counts. The array is mutated as it grows, and replaced when the data is resent, for example for another
   * branch.
   */
  counts(): readonly number[];
  forget(): void;
}

export function createTraffic(): Traffic {
  let counts: number[] = [];
  return {
    take: ({ keep, added }) => {
      if (keep === 0) counts = [];
      counts.length = keep;
      for (const count of added) counts.push(count);
    },
    counts: () => counts,
    forget: () => void (counts = []),
  };
}
