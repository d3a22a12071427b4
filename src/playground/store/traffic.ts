import { SENT_STRETCH_US, type Grown } from '../../projection/view.ts';

/** How many messages the open branch sent in each stretch of virtual time. It grows with every view, and so is not part of any state. */
export interface Traffic {
  take(sent: Grown<number>): void;
  /** Messages sent in the stretch that holds `atUs`. */
  at(atUs: number): number;
  forget(): void;
}

export function createTraffic(): Traffic {
  const counts: number[] = [];
  return {
    take: ({ keep, added }) => {
      counts.length = keep;
      for (const count of added) counts.push(count);
    },
    at: (atUs) => counts[Math.floor(atUs / SENT_STRETCH_US)] ?? 0,
    forget: () => void (counts.length = 0),
  };
}
