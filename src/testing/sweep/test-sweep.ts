import { randomInt } from 'node:crypto';
import { Command, InvalidArgumentError, Option } from 'commander';
import { printLine } from '../kafka/report.ts';
import { sweepBrowserTests } from './browser-tests.ts';
import { sweepNewSeeds } from './new-seeds.ts';
import { sweepReport, type SweepResult } from './report.ts';
import { sweepProperties, sweepRepeatedSeeds } from './unit-tests.ts';

const PARTS = ['repeated', 'properties', 'swarm', 'learners'] as const;
/** Tests and `test:mutants` use the seeds below this. */
const MIN_NEW_SEED = 1_000_000;
const MAX_FIRST_SEED = 2_000_000_000;

interface SweepOptions {
  readonly minutes?: number;
  readonly count?: number;
  readonly firstSeed?: number;
  readonly hardware?: true;
  readonly only?: readonly (typeof PARTS)[number][];
}

const command = new Command('npm run test:sweep --')
  .description('Plays the repeated seeds that CI leaves out. With a budget, it also draws new seeds.')
  .option('--minutes <n>', 'the time for new seeds, which the swarm and the learners share', parsePositiveInteger)
  .option('--count <n>', 'the number of new seeds for the swarm, and for the learners', parsePositiveInteger)
  .option('--first-seed <n>', 'the first new seed (default: random)', parsePositiveInteger)
  .option('--hardware', 'give every new seed of the swarm limited hardware')
  .addOption(new Option('--only <parts...>', 'the parts to run').choices(PARTS))
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();

const options = command.opts<SweepOptions>();
const { minutes = Infinity, count = Infinity, firstSeed = randomInt(MIN_NEW_SEED, MAX_FIRST_SEED) } = options;
const hasBudget = Math.min(minutes, count) < Infinity;
const parts = new Set(options.only ?? (hasBudget ? PARTS : ['repeated']));
const suites = (['swarm', 'learners'] as const).filter((name) => parts.has(name));
if (suites.length > 0 && !hasBudget) command.error(`error: --only ${suites.join(' ')} needs --minutes or --count`);

const swarmOptions = options.hardware ? ['--hardware'] : [];
const results: SweepResult[] = [];
if (parts.has('repeated')) results.push(await sweepRepeatedSeeds(), await sweepBrowserTests());
if (parts.has('properties')) results.push(await sweepProperties(firstSeed));
for (const name of suites)
  results.push(await sweepNewSeeds(name, { firstSeed, count, minutes: minutes / suites.length, swarmOptions }));
printLine(['\n== results', ...sweepReport(results)].join('\n'));
process.exitCode = results.every(({ failures }) => failures.length === 0) ? 0 : 1;

function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text) || Number(text) > MAX_FIRST_SEED)
    throw new InvalidArgumentError(`It must be an integer from 1 to ${MAX_FIRST_SEED}.`);
  return Number(text);
}
