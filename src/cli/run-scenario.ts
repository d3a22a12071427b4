import type { TraceRecord } from '../engine/machine/contract.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { describeClaim } from '../scenario/claims/describe-claim.ts';
import { passed, playScenario, type ScenarioRun } from '../runtime/in-process/play-scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { RunArguments } from './arguments.ts';
import { describeGroupOf } from './describe-group.ts';
import { checkDiskOut, writeDisks } from './disk-out.ts';
import { newNarrator } from './narrator.ts';
import { formatTime, printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { RUN_STRINGS } from './run-strings.ts';
import { replayNotices, replayVerdict } from './replay-report.ts';
import { findRun, scenarioInMode, type FoundRun } from './scenario-file.ts';
import { newTraceFile } from './trace-out.ts';
import type { World } from '../engine/world/world-state.ts';
import { scenarioWarnings } from '../scenario/config-warnings.ts';
import type { Language } from '../engine/kernel/language.ts';

/**
 * Runs a scenario or a recording on this thread and prints the narration, the claim results and the trace hash. Returns 0 only if
 * everything holds.
 */
export function runScenario(args: RunArguments, io: Io): ExitStatus {
  const { scenario, recording } = findRunInMode(args, io);
  const { language } = args;
  for (const warning of scenarioWarnings(scenario)) io.err(warning[language]);
  if (args.diskOut !== null) checkDiskOut(args.diskOut);
  const untilMs = args.untilMs ?? scenario.untilMs;
  printHeader(scenario, { language, seed: args.seed ?? scenario.seed, untilMs }, io);
  if (recording !== null) for (const notice of replayNotices(recording, RUN_STRINGS[language])) io.out(notice);
  const narrator = newNarrator({ language, trace: args.trace, scenario }, io);
  const traceFile = newTraceFile(args.traceOut);
  const onTrace = (record: TraceRecord, world: World): void => {
    narrator(record, world);
    traceFile.take(record);
  };
  const run = playScenario(scenario, { ...(args.seed === null ? {} : { seed: args.seed }), untilMs, onTrace });
  traceFile.end();
  io.out('');
  if (recording === null) {
    printClaims(run, language, io);
    io.out('');
  }
  if (args.diskOut !== null) writeDisks(run.world, args.diskOut, io);
  if (args.describeGroup !== null)
    for (const line of describeGroupOf(run.world, args.describeGroup)) io.out(printable(line));
  printVerdict(run, language, io);
  const failsCheck = args.check && run.losses.length + run.permittedLosses.length > 0;
  if (recording === null) {
    printTotal(run, language, io);
    return passed(run) && !failsCheck ? 0 : 1;
  }
  const { text, isFailure } = replayVerdict(recording, run, RUN_STRINGS[language]);
  io.out(text);
  return isFailure || failsCheck || run.violations.length > 0 ? 1 : 0;
}

/** Returns the run with the control plane that `--mode` names, and warns if its claims do not apply to that one. */
function findRunInMode({ scenario: argument, seed, mode, language }: RunArguments, io: Io): FoundRun {
  const found = findRun(argument, seed ?? undefined);
  if (mode === null || mode === found.scenario.cluster.mode) return found;
  if (found.recording !== null) throw new UsageError('a recording replays only in the mode in which it was recorded');
  const scenario = scenarioInMode(found.scenario, mode);
  if (scenario.claims.length === 0 && found.scenario.claims.length > 0) io.err(RUN_STRINGS[language].claimsOfOtherMode);
  return { scenario, recording: null };
}

function printHeader(
  scenario: Scenario,
  run: { readonly language: Language; readonly seed: number; readonly untilMs: number },
  io: Io,
): void {
  const { language, seed, untilMs } = run;
  io.out(`${printable(scenario.title[language])} (${scenario.name})`);
  io.out(RUN_STRINGS[language].heading({ seed, timing: scenario.cluster.timing, untilMs }));
  io.out('');
  for (const paragraph of scenario.text?.[language].split('\n') ?? []) io.out(printable(paragraph));
  if (scenario.text !== undefined) io.out('');
}

function printClaims({ claims, world }: ScenarioRun, language: Language, io: Io): void {
  const args = RUN_STRINGS[language];
  io.out(claims.length === 0 ? args.noClaims : args.claims);
  for (const { claim, verdict: judgement } of claims) {
    const verdict = judgement === null ? args.later : judgement.holds ? args.holds : args.fails;
    io.out(`  ${verdict}  ${printable(describeClaim(claim, world.scenario.cluster.mode)[language])}`);
    if (judgement?.holds === false) io.out(`         ${printable(args.found(judgement.found[language]))}`);
  }
}

function printVerdict(run: ScenarioRun, language: Language, io: Io): void {
  const args = RUN_STRINGS[language];
  for (const { atUs, command, reason } of run.unexpected)
    io.out(`${formatTime(atUs)}  ${printable(args.refused(command, reason))}`);
  for (const loss of run.losses) io.out(`${formatTime(loss.at.atUs)}  ${printable(args.lost(loss))}`);
  for (const loss of run.permittedLosses)
    io.out(`${formatTime(loss.at.atUs)}  ${printable(args.lostWithAcksOne(loss))}`);
  for (const violation of run.violations)
    io.out(`${formatTime(violation.at.atUs)}  ${printable(args.broken(violation.invariant, violation.detail))}`);
  if (run.violations.length === 0) io.out(args.invariantsHold);
  io.out(args.hash({ hash: run.traceHash, engineVersion: ENGINE_VERSION, stepCount: run.stepCount }));
}

function printTotal(run: ScenarioRun, language: Language, io: Io): void {
  const args = RUN_STRINGS[language];
  const count = (holds: boolean | undefined): number =>
    run.claims.filter(({ verdict }) => verdict?.holds === holds).length;
  const total = args.total({ holding: count(true), failing: count(false), later: count(undefined) });
  io.out(run.unexpected.length === 0 ? total : `${total}; ${args.unexpected(run.unexpected.length)}`);
}
