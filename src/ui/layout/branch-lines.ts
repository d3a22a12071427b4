import type { Branch, BranchId } from '../../runtime/api/time.ts';

/** Another future beside the open one on the timeline: it leaves that at `fromUs` and was played up to `toUs`. */
export interface BranchPath {
  readonly branch: Branch;
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Futures that part from the open one, each at its fork: those that left it, and those that it left itself. What parts from them in turn is told by the
 * list of branches alone.
 */
export function branchPaths(branches: readonly Branch[], openBranch: BranchId): BranchPath[] {
  const byId = new Map(branches.map((one) => [one.id, one]));
  /** By ancestor, and the open one itself: until when the open future is the same. */
  const sharedUntil = new Map<BranchId, number>();
  let untilUs = Infinity;
  for (
    let line = byId.get(openBranch);
    line !== undefined;
    line = line.parent === null ? undefined : byId.get(line.parent)
  ) {
    sharedUntil.set(line.id, untilUs);
    untilUs = Math.min(untilUs, line.forkUs);
  }
  return branches.flatMap((branch) => {
    const own = sharedUntil.get(branch.id);
    const parents = branch.parent === null ? undefined : sharedUntil.get(branch.parent);
    const fromUs = own ?? (parents !== undefined && branch.forkUs <= parents ? branch.forkUs : Infinity);
    return fromUs === Infinity || branch.edgeUs < fromUs ? [] : [{ branch, fromUs, toUs: branch.edgeUs }];
  });
}
