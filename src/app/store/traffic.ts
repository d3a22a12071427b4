import type { Grown } from '../../projection/view.ts';

/** How many messages the open branch sent in each stretch of `SENT_STRETCH_US`. It grows with every view, and so is not part of any state. */
export interface Traffic {
  take(sent: Grown<number>): void;
  /** The same list while it grows; another one when all is told anew, as of another branch. */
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
