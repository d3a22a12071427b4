import { playSeed } from '../simulation/play-seed.ts';
import type { SeedArguments } from './arguments.ts';
import { newNarrator } from './narrator.ts';
import { printable, type ExitStatus, type Io } from '../kafka-tools/output.ts';

/** Runs a range of seeds and prints one line for each. Returns 0 if the cluster recovered in all of them. */
function runSeeds({ seed: first, mode }: SeedArguments, last: number, io: Io): ExitStatus {
  let failed = 0;
  for (let seed = first; seed <= last; seed++) {
    const { problems, hash } = playSeed(seed, { mode });
    io.out(`seed ${seed}: ${problems.length === 0 ? 'recovered' : 'FAILED'}, trace hash ${hash}`);
    for (const error of problems) io.out(`  PROBLEM ${printable(error)}`);
    if (problems.length > 0) failed += 1;
  }
  io.out(`${last - first + 1 - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

/**
 * Runs and narrates the random faults of one seed. Returns 0 if the cluster recovered and no invariant was violated.
 */
export function runSeed(args: SeedArguments, io: Io): ExitStatus {
  if (args.last !== null) return runSeeds(args, args.last, io);
  const report = playSeed(args.seed, {
    mode: args.mode,
    onTrace: newNarrator({ language: args.language, trace: false, scenario: null }, io),
  });
  io.out('');
  for (const error of report.problems) io.out(`PROBLEM ${printable(error)}`);
  for (const loss of report.losses) io.out(`Data loss (expected with these faults): ${loss}`);
  if (report.problems.length > 0) {
    io.out('Most recent events:');
    for (const line of report.lastLines) io.out(`  ${printable(line)}`);
  }
  io.out(`trace hash ${report.hash}`);
  io.out(
    report.problems.length === 0
      ? `seed ${args.seed}: recovered, and no invariant was violated`
      : `seed ${args.seed}: ${report.problems.length} problems. To reproduce: npm run -s highwater -- seed ${args.seed} --mode ${args.mode}`,
  );
  return report.problems.length === 0 ? 0 : 1;
}
