import { playSeed } from '../simulation/play-seed.ts';
import type { SeedArguments } from './arguments.ts';
import { newNarrator } from './narrator.ts';
import { printable, type ExitStatus, type Io } from '../kafka-tools/output.ts';

/** Plays seeds from one to another, a line each; 0 when every one was healed. */
function runSeeds(first: number, last: number, io: Io): ExitStatus {
  let failed = 0;
  for (let seed = first; seed <= last; seed++) {
    const { problems, hash } = playSeed(seed);
    io.out(`seed ${seed}: ${problems.length === 0 ? 'healed' : 'NOT HEALED'}, trace hash ${hash}`);
    for (const problem of problems) io.out(`  PROBLEM ${printable(problem)}`);
    if (problems.length > 0) failed += 1;
  }
  io.out(`${last - first + 1 - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

/** Plays the random faults of one seed, telling the run; 0 when everything was healed and no invariant was broken. */
export function runSeed(given: SeedArguments, io: Io): ExitStatus {
  if (given.last !== null) return runSeeds(given.seed, given.last, io);
  const report = playSeed(given.seed, {
    onTrace: newNarrator({ language: given.language, trace: false, scenario: null }, io),
  });
  io.out('');
  for (const problem of report.problems) io.out(`PROBLEM ${printable(problem)}`);
  for (const loss of report.losses) io.out(`Lost, as faults voided the promise: ${loss}`);
  if (report.problems.length > 0) {
    io.out('The last events:');
    for (const line of report.lastLines) io.out(`  ${printable(line)}`);
  }
  io.out(`trace hash ${report.hash}`);
  io.out(
    report.problems.length === 0
      ? `seed ${given.seed}: healed, and no invariant was broken`
      : `seed ${given.seed}: ${report.problems.length} problems; npm run -s highwater -- seed ${given.seed} plays it again`,
  );
  return report.problems.length === 0 ? 0 : 1;
}
