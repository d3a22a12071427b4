import { existsSync, statSync } from 'node:fs';
import type { Scenario, ClusterMode } from '../engine/world/scenario.ts';
import { builtInScenario, builtInScenarios } from '../scenario/built-in/built-in-scenarios.ts';
import { readScenarioText } from '../runtime/cues/read-scenario.ts';
import type { Parsed } from '../scenario/format/schema.ts';
import { parseRecording } from '../scenario/recording/parse-recording.ts';
import { isRecording, type Recording } from '../scenario/recording/recording.ts';
import { UsageError } from '../kafka-tools/output.ts';
import { decodeLessonLink } from '../lessons/lesson-link.ts';
import { decodeLink } from '../scenario/links/link.ts';
import { resolveLesson } from '../lessons/resolve-lesson.ts';
import { scenarioOfRun } from '../scenario/links/exported-scenario.ts';
import { readTextFile } from './text-file.ts';
import { toRunRequest } from '../runtime/api/run-request.ts';
import { modeSwitchError } from '../projection/other-mode.ts';
import { scenarioAsChosen } from '../scenario/built-in/chosen-scenario.ts';

const LINK_START = /#\/\d+\//;

/** A scenario to run, with the recording that it was made from, if any. */
export interface FoundRun {
  readonly scenario: Scenario;
  readonly recording: Recording | null;
}

/**
 * Returns the built-in scenario with this name, the run of this share link, or else the file at this path. A file's cues
 * get the times that they have on `seed`.
 */
export function findRun(argument: string, seed?: number): FoundRun {
  const scenario = isLink(argument) ? scenarioOfLink(argument, argument.search(LINK_START)) : builtInScenario(argument);
  if (scenario !== undefined) return { scenario, recording: null };
  const text = readScenarioFile(argument);
  if (!isRecording(text)) return { scenario: valueOf(argument, readScenarioText(text, seed)), recording: null };
  const recording = valueOf(argument, parseRecording(text));
  return { scenario: scenarioOfRecording(recording), recording };
}

/** Returns the scenario that `findRun` finds. */
export function findScenario(argument: string): Scenario {
  return findRun(argument).scenario;
}

/** Returns that scenario with the control plane that `--mode` names, if any. */
export function findScenarioInMode(argument: string, chosenMode: ClusterMode | undefined): Scenario {
  return scenarioInMode(findScenario(argument), chosenMode);
}

/** Returns a scenario with the control plane that `--mode` names, if any. */
export function scenarioInMode(scenario: Scenario, chosenMode: ClusterMode | undefined): Scenario {
  const mode = chosenMode ?? scenario.cluster.mode;
  const error = modeSwitchError(scenario, mode);
  if (error !== null) throw new UsageError(`${scenario.name} cannot run with --mode ${mode}: ${error}`);
  return scenarioAsChosen(scenario, { mode });
}

function scenarioOfRecording({ run }: Recording): Scenario {
  const commands = run.commands.map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
  return { ...run.scenario, commands, untilMs: run.momentUs / 1000, openMs: run.momentUs / 1000 };
}

/** Returns whether an argument is a share link rather than the name of a file. */
export function isLink(argument: string): boolean {
  return LINK_START.test(argument) && !existsSync(argument);
}

/** Returns a link's run as a scenario that opens at the link's time and lasts at least that long. */
function scenarioOfLink(address: string, start: number): Scenario {
  const link = address.slice(start).trim();
  const decoded = link.startsWith('#/1/lesson/') ? decodeLessonLink(link) : decodeLink(link);
  if (!decoded.ok)
    throw new UsageError(`the link is invalid at character ${start + decoded.position + 1}: ${decoded.reason}`);
  const run = 'run' in decoded ? decoded.run : valueOf(decoded.lesson.id, resolveLesson(decoded.lesson, decoded.seed));
  const scenario = scenarioOfRun(run);
  const openMs = toRunRequest(run).momentUs / 1000;
  return { ...scenario, openMs, untilMs: Math.max(scenario.untilMs, openMs) };
}

function valueOf<T>(path: string, parsed: Parsed<T>): T {
  if (parsed.ok) return parsed.value;
  throw new UsageError(`${path}: ${parsed.path === '' ? '' : `${parsed.path} `}${parsed.reason}`);
}

function readScenarioFile(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new UsageError(
      `there is no file or built-in scenario named ${JSON.stringify(path)}; built-in scenarios: ${builtInScenarios.map((scenario) => scenario.name).join(', ')}`,
    );
  if (!stats.isFile()) throw new UsageError(`${path}: not a regular file`);
  return readTextFile(path);
}
