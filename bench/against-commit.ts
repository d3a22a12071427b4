import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { pathToFileURL, fileURLToPath } from 'node:url';
import { build } from 'vite';
import type * as players from '../src/runtime/in-process/player.ts';
import type { ClusterMode } from '../src/engine/world/scenario.ts';
import { benchScenario } from './bench-scenario.ts';
import { type Measurement, median, cpuMs } from './measure.ts';
import { join } from 'node:path';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const WARM_UP_MS = 300_000;
const TURN_MS = 20_000;
const TURNS = 60;

/** Runs `work` in a temporary copy of an earlier commit, with the dependencies of that time. */
export async function withCommit<Result>(commit: string, work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-bench-'));
  try {
    const input = execFileSync('git', ['archive', commit], { cwd: ROOT, maxBuffer: 1 << 30 });
    execFileSync('tar', ['-x'], { cwd: folder, input });
    execFileSync('npm', ['ci', '--ignore-scripts'], { cwd: folder, stdio: 'pipe' });
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Compares the engine's speed with that of an earlier commit. Both play the same cluster in one process, in turns. */
export function measureAgainst(commit: string): Promise<Measurement[]> {
  return withCommit(commit, async (folder) => {
    const [earlier, current] = [
      await engineIn(folder, join(folder, 'earlier')),
      await engineIn(ROOT, join(folder, 'current')),
    ];
    return (['kraft', 'zookeeper'] as const).map((mode) => {
      const [before, after] = [warmTurn(earlier, mode), warmTurn(current, mode)];
      // The order alternates, because a turn also collects the garbage of the one before it.
      const ratios = Array.from({ length: TURNS }, (_, i) =>
        i % 2 === 0 ? before() / after() : 1 / (after() / before()),
      );
      return { name: `${mode}: speed relative to ${commit}`, value: 100 * median(ratios), unit: '%' };
    });
  });
}

async function engineIn(root: string, outDir: string): Promise<typeof players> {
  execFileSync('npm', ['run', '-s', 'generate'], { cwd: root });
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'src/runtime/in-process/player.ts',
      outDir,
      target: 'es2024',
      rolldownOptions: { output: { topLevelVar: false } },
    },
  });
  return (await import(pathToFileURL(join(outDir, 'player.js')).href)) as typeof players;
}

/** Returns a function that plays one turn with the invariants, and returns its CPU time. */
function warmTurn({ newPlayer, playUntil }: typeof players, mode: ClusterMode): () => number {
  const scenario = benchScenario('classroom');
  const player = newPlayer({ ...scenario, cluster: { ...scenario.cluster, mode } }, {});
  playUntil(player, WARM_UP_MS);
  return () => cpuMs(() => playUntil(player, player.world.nowUs / 1000 + TURN_MS));
}
