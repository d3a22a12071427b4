import { assert } from '../engine/kernel/assert.ts';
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
import { plainCommand } from '../scenario/links/write-command.ts';
import type { Command } from '../engine/world/command.ts';
import type { SearchTopics } from '../simulation/search.ts';
import { describeChange } from '../simulation/fixes.ts';
import type { ConfigChange } from '../simulation/fixes-apply.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import { describeSettings } from '../simulation/topic-settings.ts';
import { listWithAnd, pluralize } from '../projection/words-en.ts';
import { decideVerdict, type Verdict } from '../scenario/verdict.ts';
import { searchVerdict, type HeldSchedules, type SearchGap } from '../simulation/search-verdict.ts';

type AnyFailure = Counterexample | SwarmFailure;

export interface FailedSeed {
  readonly seed: number;
  readonly failure: AnyFailure;
}

export interface SimulationResult {
  readonly job: Job;
  readonly topics: SearchTopics | null;
  readonly seedCount: number;
  readonly seconds: number;
  /** How many seeds reached each rare path. */
  readonly paths: ReadonlyMap<string, number>;
  /** How many seeds needed each exemption from a check. */
  readonly exemptions: ReadonlyMap<string, number>;
  /** In ascending order of seeds. */
  readonly failures: readonly FailedSeed[];
  /** The failure of the lowest seed. */
  readonly found: { readonly seed: number; readonly original: AnyFailure; readonly shrunk: AnyFailure } | null;
  /** The changes with which a rerun of that failure kept the guarantee. */
  readonly fix: readonly ConfigChange[] | null;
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
export function linkOf(scenario: Scenario, look: SharedRun['look'] = {}): string | null {
  const encoded = encodeLink({
    scenario,
    seed: scenario.seed,
    script: 'played',
    commands: [],
    momentUs: Math.min(openingTimeOf(scenario), scenario.untilMs * 1000),
    engineVersion: ENGINE_VERSION,
    traceHash: null,
    branch: null,
    look,
  });
  return encoded.ok ? `http://localhost:${DEFAULT_PORT}/${encoded.link}` : null;
}

function verdictOf({ job, topics, seedCount, failures }: SimulationResult): Verdict<HeldSchedules, number, SearchGap> {
  const failedSeeds = failures.map(({ seed }) => seed);
  if (job.kind === 'search' && topics !== null)
    return searchVerdict({ scenario: job.request.scenario, topics, triedCount: seedCount, failedSeeds });
  // Each seed of the swarm draws its own topics, and checks them all.
  const checked = seedCount > failures.length ? [{ scheduleCount: seedCount - failures.length, topics: [] }] : [];
  return decideVerdict({ checked, failed: failedSeeds, unchecked: [] });
}

export function resultAsJson(result: SimulationResult): object {
  const { job, topics, seedCount, seconds, paths, exemptions, failures, found, fix } = result;
  return {
    outcome: verdictOf(result).outcome,
    schedules: seedCount,
    seconds: Number(seconds.toFixed(1)),
    ...(job.kind === 'swarm'
      ? { rarePaths: Object.fromEntries(paths), exemptions: Object.fromEntries(exemptions) }
      : { guarantees: job.request.guarantees, faults: job.request.faults, topics }),
    failedSeeds: failures.map(({ seed }) => seed),
    violation: found && {
      seed: found.seed,
      ...checkOf(found.shrunk),
      verdict: engineBugOf(found.shrunk) === null ? 'allowed' : 'engine-bug',
      engineBug: engineBugOf(found.shrunk),
      fix,
      link: linkOf(found.shrunk.scenario),
      scenario: found.shrunk.scenario,
    },
  };
}

export function resultAsText(result: SimulationResult): readonly string[] {
  const { job, topics, seedCount, seconds, paths, exemptions, failures, found, fix, out } = result;
  const tried = `${pluralize(seedCount, 'schedule')} in ${seconds.toFixed(1)} s`;
  const rows = (counts: ReadonlyMap<string, number>): string[] =>
    [...counts].map(([name, count]) => `  ${String(count || 'never').padStart(6)}  ${name}`);
  const head =
    job.kind === 'swarm'
      ? [
          'Seeds that reached each rare path:',
          ...rows(paths),
          '',
          'Seeds that needed each exemption:',
          ...rows(exemptions),
          '',
        ]
      : [
          `Guarantees: ${job.request.guarantees.join(', ')}. Faults: ${job.request.faults.join(', ')}.`,
          ...topicLines(topics),
        ];
  const verdict = verdictOf(result);
  if (verdict.outcome === 'passed') return [...head, ...verdict.checked.map((held) => passLine(held, seconds))];
  if (verdict.outcome === 'inconclusive') return [...head, noVerdictLine(verdict.unchecked, tried)];
  assert(found !== null, 'a failed search to have a counterexample');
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
    `${pluralize(scenario.commands.length, 'command')}${scenario.commands.length < originalCount ? `, shrunk from ${originalCount}` : ''}:`,
    ...scenario.commands.map(({ atMs, command }) => `  ${formatTime(atMs * 1000)}  ${commandLine(command)}`),
    ...(scenario.cluster.producers.some(({ config }) => config.recordCount !== 0)
      ? ['The producers also send numbered records by themselves.']
      : []),
    '',
    ...(fix === null
      ? []
      : ['A rerun of these commands keeps the guarantee with:', ...fix.map((one) => `  ${describeChange(one)}`), '']),
    ...(link === null ? ['The scenario is too large for a link.'] : [`Open it: ${link}`]),
    out === null ? 'Use --out FILE to save it as a scenario.' : `Saved as ${out}, which 'highwater run' replays.`,
  ];
}

function passLine({ scheduleCount, topics }: HeldSchedules, seconds: number): string {
  const covered = topics.length === 0 ? '' : ` on ${listWithAnd(topics)}`;
  return `No violation found in ${pluralize(scheduleCount, 'schedule')} in ${seconds.toFixed(1)} s${covered}. This is not a proof that there is none.`;
}

function noVerdictLine(gaps: readonly SearchGap[], tried: string): string {
  if (gaps.length === 0) return 'No verdict, because no schedule was tried.';
  const reasons = gaps.map((gap) =>
    gap.kind === 'input'
      ? 'the imported files were not all read, or describe a cluster that does not work'
      : `${listWithAnd(gap.names)} could not be searched`,
  );
  return `No verdict, because ${reasons.join(', and ')}. What could be simulated had no violation in ${tried}.`;
}

function topicLines(topics: SearchTopics | null): readonly string[] {
  if (topics === null) return [];
  const { searched, withDefaultProducer, similar, unacknowledged, idleGroups } = topics;
  const lines = [
    `Topics searched: ${searched.join(', ')}.`,
    ...describeSettings(topics.settings, 'en').map((line) => `${line}.`),
  ];
  if (topics.groups !== undefined) lines.push(`Groups searched: ${topics.groups.join(', ')}.`);
  if (withDefaultProducer.length > 0)
    lines.push(
      `Added a producer with Kafka's defaults (acks=all) for: ${withDefaultProducer.join(', ')}. The result may differ with other producer configs.`,
    );
  if (similar.length > 0)
    lines.push(
      `Not searched: ${pluralize(similar.length, 'topic')} with the same replication factor, min ISR and unclean election setting as a topic that has a producer.`,
    );
  if (unacknowledged.length > 0)
    lines.push(
      `Not searched: ${pluralize(unacknowledged.length, 'topic')} whose producer gets no acknowledgment even without faults (${unacknowledged.join(', ')}).`,
    );
  if (idleGroups !== undefined)
    lines.push(`Not searched: groups that process no record even without faults (${idleGroups.join(', ')}).`);
  return lines;
}

/** Formats a command as plain text, or with its arguments as JSON if it has no such form. */
function commandLine(command: Command): string {
  const { type, ...args } = command;
  return plainCommand(command) ?? `${type}(${JSON.stringify(args)})`;
}
