import type { Counterexample } from '../simulation/counterexample.ts';
import type { SwarmFailure } from '../simulation/swarm.ts';
import type { Job } from './simulate-job.ts';
import { describeViolation } from '../scenario/claims/describe-guarantee.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { encodeLink } from '../scenario/links/link.ts';
import { openingTimeOf } from '../scenario/built-in/opening-time.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import { DEFAULT_PORT } from './arguments.ts';
import { formatTime } from '../kafka-tools/output.ts';
import { commandText } from '../scenario/links/write-command.ts';

type AnyFailure = Counterexample | SwarmFailure;

export interface FailedSeed {
  readonly seed: number;
  readonly failure: AnyFailure;
}

export interface SimulationResult {
  readonly job: Job;
  readonly seedCount: number;
  readonly seconds: number;
  /** How many seeds reached each rare path. */
  readonly paths: ReadonlyMap<string, number>;
  /** In ascending order of seeds. */
  readonly failures: readonly FailedSeed[];
  /** The failure of the lowest seed. */
  readonly found: { readonly seed: number; readonly original: AnyFailure; readonly shrunk: AnyFailure } | null;
  /** The file that its scenario was written to. */
  readonly out: string | null;
}

function checkOf(failure: AnyFailure): { readonly check: string; readonly detail: string } {
  return 'violation' in failure
    ? { check: failure.violation.guarantee, detail: describeViolation(failure.violation, 'en') }
    : { check: failure.check, detail: failure.detail };
}

export function failureSummary(failure: AnyFailure): string {
  const { check, detail } = checkOf(failure);
  return `${check}: ${detail}`;
}

function engineBugOf(failure: AnyFailure): string | null {
  return 'violation' in failure ? failure.engineBug : failureSummary(failure);
}

/** Returns the address at which `npm start` opens the scenario, or null if the scenario is too large for a link. */
function linkOf(scenario: Scenario): string | null {
  const encoded = encodeLink({
    scenario,
    seed: scenario.seed,
    script: 'played',
    commands: [],
    momentUs: Math.min(openingTimeOf(scenario), scenario.untilMs * 1000),
    engineVersion: ENGINE_VERSION,
    traceHash: null,
    branch: null,
    look: {},
  });
  return encoded.ok ? `http://localhost:${DEFAULT_PORT}/${encoded.link}` : null;
}

export function resultAsJson({ job, seedCount, seconds, paths, failures, found }: SimulationResult): object {
  return {
    schedules: seedCount,
    seconds: Number(seconds.toFixed(1)),
    ...(job.kind === 'swarm'
      ? { rarePaths: Object.fromEntries(paths) }
      : { guarantees: job.request.guarantees, faults: job.request.faults }),
    failedSeeds: failures.map(({ seed }) => seed),
    violation: found && {
      seed: found.seed,
      ...checkOf(found.shrunk),
      verdict: engineBugOf(found.shrunk) === null ? 'allowed' : 'engine-bug',
      engineBug: engineBugOf(found.shrunk),
      link: linkOf(found.shrunk.scenario),
      scenario: found.shrunk.scenario,
    },
  };
}

export function resultAsText(result: SimulationResult): readonly string[] {
  const { job, seedCount, seconds, paths, failures, found, out } = result;
  const tried = `${plural(seedCount, 'schedule')} in ${seconds.toFixed(1)} s`;
  const reached = [...paths].map(([name, count]) => `  ${String(count || 'never').padStart(6)}  ${name}`);
  const head =
    job.kind === 'swarm'
      ? ['Seeds that reached each rare path:', ...reached, '']
      : [`Guarantees: ${job.request.guarantees.join(', ')}. Faults: ${job.request.faults.join(', ')}.`];
  if (found === null) return [...head, `No violation found in ${tried}. This is not a proof that there is none.`];
  const { scenario } = found.shrunk;
  const engineBug = engineBugOf(found.shrunk);
  const originalCount = found.original.scenario.commands.length;
  const link = linkOf(scenario);
  return [
    ...head,
    `Tried ${tried}.${failures.length > 1 ? ` These seeds fail: ${failures.map(({ seed }) => seed).join(', ')}.` : ''}`,
    `Seed ${found.seed} violates ${failureSummary(found.shrunk)}.`,
    engineBug === null
      ? 'This is allowed by these settings and faults: Kafka does not promise more.'
      : `This is an engine bug in Highwater${'violation' in found.shrunk ? `: ${engineBug}` : ''}.`,
    '',
    `${plural(scenario.commands.length, 'command')}${found.shrunk === found.original ? '' : `, shrunk from ${originalCount}`}:`,
    ...scenario.commands.map(({ atMs, command }) => `  ${formatTime(atMs * 1000)}  ${commandText(command)}`),
    '',
    ...(link === null ? ['The scenario is too large for a link.'] : [`Open it: ${link}`]),
    out === null ? 'Use --out FILE to save it as a scenario.' : `Saved as ${out}, which 'highwater run' replays.`,
  ];
}

function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
