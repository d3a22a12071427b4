import { expect, test } from 'vitest';
import type { Branch } from '../../runtime/api/time.ts';
import { branchPaths } from './branch-lines.ts';

const branch = (id: number, parent: number | null, forkUs: number, headUs: number): Branch => ({
  id,
  parent,
  forkUs,
  headUs,
  name: '',
  firstCommand: null,
});

test('shows the branches that diverge from the open one, starting at their forks', () => {
  const all = [
    branch(0, null, 0, 60),
    branch(1, 0, 20, 50),
    branch(2, 1, 30, 70),
    branch(3, 0, 40, 90),
    branch(4, 1, 45, 80),
  ];
  const seen = (open: number): unknown => branchPaths(all, open).map((one) => [one.branch.id, one.fromUs, one.toUs]);
  expect(seen(0)).toEqual([
    [1, 20, 50],
    [3, 40, 90],
  ]);
  // From a nested branch, both ancestors are shown but not their later children.
  expect(seen(2)).toEqual([
    [0, 20, 60],
    [1, 30, 50],
  ]);
});
