import { lossesOf } from '../engine/invariants/checker.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { printable, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { hashOf } from '../runtime/in-process/player.ts';
import { playSwarmSeed, type SwarmFailure } from '../simulation/swarm.ts';
import type { SeedArguments } from './arguments.ts';
import { newNarrator } from './narrator.ts';

const RECENT_EVENT_COUNT = 25;

/** Plays and narrates one seed of the swarm. Returns 0 if the cluster recovered and no invariant was violated. */
export function runSeed(args: SeedArguments, io: Io): ExitStatus {
  if (args.last !== null) return runSeeds(args, args.last, io);
  const { seed, mode, language, needsHardware } = args;
  const narrate = newNarrator({ language, trace: false, scenario: null }, io);
  const recent: TraceRecord[] = [];
  const { failure, player } = playSwarmSeed(seed, mode, {
    needsHardware,
    onTrace: (record, world) => {
      narrate(record, world);
      if (recent.push(record) > RECENT_EVENT_COUNT) recent.shift();
    },
  });
  io.out('');
  for (const { kind } of lossesOf(player.checker)) io.out(`Data loss (expected with these faults): ${kind}`);
  for (const [name, count] of player.checker.checkerState.exemptions)
    io.out(`Checks waived by the exemption ${name}: ${count}`);
  if (failure !== null) {
    io.out(problemLine(failure));
    io.out('Most recent events:');
    for (const { id, host, event } of recent)
      io.out(printable(`  ${(id.atUs / 1e6).toFixed(3)} ${host} ${JSON.stringify(event)}`));
  }
  io.out(`trace hash ${hashOf(player)}`);
  io.out(
    failure === null
      ? `seed ${seed}: recovered, and no invariant was violated`
      : `seed ${seed}: FAILED. To shrink it: highwater simulate --seeds ${seed} --mode ${mode}${needsHardware ? ' --hardware' : ''}`,
  );
  return failure === null ? 0 : 1;
}

/** Plays a range of seeds and prints one line for each. Returns 0 if the cluster recovered in all of them. */
function runSeeds({ seed: first, mode, needsHardware }: SeedArguments, last: number, io: Io): ExitStatus {
  let failed = 0;
  for (let seed = first; seed <= last; seed++) {
    const { failure, player } = playSwarmSeed(seed, mode, { needsHardware });
    io.out(`seed ${seed}: ${failure === null ? 'recovered' : 'FAILED'}, trace hash ${hashOf(player)}`);
    if (failure === null) continue;
    io.out(`  ${problemLine(failure)}`);
    failed += 1;
  }
  io.out(`${last - first + 1 - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

function problemLine({ check, detail }: SwarmFailure): string {
  return printable(`PROBLEM ${check}: ${detail}`);
}
