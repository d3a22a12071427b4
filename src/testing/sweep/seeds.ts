import type { ClusterMode } from '../../engine/world/scenario.ts';

/** Whether the tests run in `npm run test:sweep`, which runs every test file that imports this module. */
export const IS_SWEEP: boolean = import.meta.env.MODE === 'sweep';

/** The modes of a test whose subject works alike in both. CI plays KRaft, and the sweep repeats it with ZooKeeper. */
export const REPEATED_MODES: readonly ClusterMode[] = IS_SWEEP ? ['kraft', 'zookeeper'] : ['kraft'];

interface SeedCounts {
  readonly ci: number;
  readonly sweep: number;
}

/** Returns how many seeds a test plays: a few in CI, and more in the sweep. */
export function seedCount({ ci, sweep }: SeedCounts): number {
  return IS_SWEEP ? sweep : ci;
}

/** Returns that many seeds, from 1 on. */
export function firstSeeds(counts: SeedCounts): number[] {
  return Array.from({ length: seedCount(counts) }, (_, i) => i + 1);
}
