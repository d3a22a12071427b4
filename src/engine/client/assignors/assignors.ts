import type { Assignor } from './assignor.ts';
import { cooperativeStickyAssignor } from './cooperative-sticky.ts';
import { rangeAssignor } from './range.ts';
import { roundRobinAssignor } from './round-robin.ts';
import { stickyAssignor } from './sticky.ts';

/** The available assignors. Members vote for them by name. */
export const ASSIGNORS: readonly Assignor[] = [
  rangeAssignor,
  roundRobinAssignor,
  stickyAssignor,
  cooperativeStickyAssignor,
];

const CLASS_NAMES: readonly (readonly [string, Assignor])[] = [
  ['RangeAssignor', rangeAssignor],
  ['RoundRobinAssignor', roundRobinAssignor],
  ['StickyAssignor', stickyAssignor],
  ['CooperativeStickyAssignor', cooperativeStickyAssignor],
];

/** Resolves the class names in `partition.assignment.strategy` to assignors in order of preference. */
export function assignorsOf(strategy: string): readonly Assignor[] {
  const names = strategy
    .split(',')
    .map((name) => name.trim().replace(/^(class )?(org\.apache\.kafka\.clients\.consumer\.)?/, ''));
  return names.flatMap((name) => CLASS_NAMES.filter(([known]) => known === name).map(([, assignor]) => assignor));
}
