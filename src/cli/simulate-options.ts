import { type Command, InvalidArgumentError, Option } from 'commander';
import { GUARANTEES } from '../engine/world/claim.ts';
import type { Io } from '../kafka-tools/output.ts';
import { DEFAULT_FAULT_KINDS, FAULT_KINDS, type FaultKind } from '../simulation/fault-kinds.ts';
import {
  parseCount,
  parseName,
  parseSeedRange,
  DEFAULT_LAST_SEED,
  type SimulateOptions,
  type Shard,
} from './arguments.ts';

export function addSimulate(program: Command, scenarioHelp: string, io: Io, finish: (status: number) => void): void {
  const { search, swarm } = DEFAULT_LAST_SEED;
  program
    .command('simulate')
    .description('search for faults that violate a guarantee; without a scenario, swarm-test the engine')
    .argument('[scenario]', scenarioHelp)
    .addOption(
      new Option('--guarantee <name>', 'the guarantee to check (default: all but the processed-* ones)').choices(
        GUARANTEES,
      ),
    )
    .option(
      '--faults <list>',
      `the faults to use, of ${FAULT_KINDS.join(', ')} (default: ${DEFAULT_FAULT_KINDS.join(',')}); client applies only to processed-* guarantees`,
      parseFaults,
    )
    .option('--power-cuts <n>', 'the most power cuts in one schedule (default: 1); implies the power fault', parseCount)
    .addOption(
      new Option('--mode <mode>', "the control plane (default: the scenario's, or the seed's choice)").choices([
        'kraft',
        'zookeeper',
      ]),
    )
    .option('--hardware', 'give every seed of the swarm limited hardware (default: one seed in four)')
    .option('--seeds <range>', `the seeds to try (default: 1..${search}, or 1..${swarm} for the swarm)`, parseSeedRange)
    .option('--shard <I/N>', 'try only every Nth seed, starting with the Ith; I is from 1 to N', parseShard)
    .option('--seconds <n>', 'start no further seed after this time; without --seeds, run until then', parseCount)
    .option('--jobs <n>', 'the number of processes (default: one for each core)', parseCount)
    .option('--no-shrink', 'report the failing schedule as it was found')
    .option('--keep-going', 'try all seeds, and list every one that fails')
    .option('--json', 'print the result as one JSON object')
    .option('--out <file>', 'write the failing scenario to this file', parseName)
    .action(async (scenario: string | undefined, options: SimulateOptions) =>
      finish(await (await import('./simulate.ts')).simulate(scenario, options, io)),
    );
}

function parseFaults(text: string): readonly FaultKind[] {
  return text.split(',').map((name) => {
    const kind = FAULT_KINDS.find((one) => one === name.trim());
    if (kind !== undefined) return kind;
    throw new InvalidArgumentError(`${JSON.stringify(name)} is not one of ${FAULT_KINDS.join(', ')}.`);
  });
}

function parseShard(text: string): Shard {
  const [index = 0, count = 0] = /^\d{1,6}\/\d{1,6}$/.test(text) ? text.split('/').map(Number) : [];
  if (index < 1 || index > count) throw new InvalidArgumentError('Expected I/N with I from 1 to N, such as 2/4.');
  return { index, count };
}
