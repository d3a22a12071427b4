import type { Branch, BranchId } from '../../runtime/api/time.ts';

/** Another branch on the timeline, which diverges from the open one at `fromUs` and ends at `toUs`. */
export interface BranchPath {
  readonly branch: Branch;
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Returns the branches that diverge directly from the open branch's history, including its ancestors. Their descendants
 * appear only in the branch list.
 */
export function branchPaths(branches: readonly Branch[], openBranch: BranchId): BranchPath[] {
  const byId = new Map(branches.map((one) => [one.id, one]));
  /** For the open branch and each ancestor, the time up to which the open branch shares its history. */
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
    return fromUs === Infinity || branch.headUs < fromUs ? [] : [{ branch, fromUs, toUs: branch.headUs }];
  });
}
