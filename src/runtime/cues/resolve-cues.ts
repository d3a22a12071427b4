import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { View } from '../../projection/view.ts';
import { cuesOf, replaceCues, type Cue, type CuedScenario, type Wait, MAX_WAIT_S } from '../../scenario/format/cue.ts';
import { parseFailure, type Parsed, type ParseFailure } from '../../scenario/format/schema.ts';
import { EvaluatedRun } from '../expressions/evaluated-run.ts';
import { type CueTime, nextPollUs, waitForCue } from './cue-wait.ts';

/** A cue or a fixed time of the script, while the run is played. */
interface Entry {
  readonly path: string;
  readonly wait: Wait;
  /** The entry at whose time the wait begins. */
  readonly previous: Entry | undefined;
  readonly command: Command | undefined;
  poll?: ReturnType<typeof waitForCue>;
  time: CueTime | null;
}

/** Plays a script once and returns it with a time in place of each cue, or the first cue that does not happen. */
export function resolveCues(source: CuedScenario, seed: number = source.seed): Parsed<Scenario> {
  const times = timesOfCues(source, seed);
  return times.ok ? { ok: true, value: replaceCues(source, (_, path) => times.value.get(path) ?? 0) } : times;
}

/** Plays a script until each cue has a time, and returns those times in milliseconds, keyed like `cuesOf`. */
export function timesOfCues(source: CuedScenario, seed: number = source.seed): Parsed<ReadonlyMap<string, number>> {
  const entries = entriesOf(source);
  if (!entries.ok) return entries;
  const paths = [...cuesOf(source).keys()];
  const failure = paths.length === 0 ? null : play(source, seed, [...entries.value.values()]);
  return (
    failure ?? {
      ok: true,
      value: new Map(paths.map((path) => [path, (entries.value.get(path)?.time?.atUs ?? 0) / 1000])),
    }
  );
}

/** Returns the entries by path. Each comes later than the one that it follows. */
function entriesOf(source: CuedScenario): Parsed<ReadonlyMap<string, Entry>> {
  const entries = new Map<string, Entry>();
  const failures: ParseFailure[] = [];
  const add = (path: string, cue: Cue, defaultPrevious = '', command?: Command): void => {
    const wait = typeof cue === 'string' ? { after: cue } : cue;
    const previous = entries.get(wait.after === undefined ? defaultPrevious : `cues.${wait.after}`);
    if (wait.after !== undefined && previous === undefined)
      failures.push(parseFailure(path, `there is no earlier entry named ${JSON.stringify(wait.after)} in cues`));
    entries.set(path, { path, wait, previous, command, time: null });
  };
  for (const [name, cue] of Object.entries(source.cues ?? {})) add(`cues.${name}`, cue);
  for (const list of ['commands', 'captions'] as const) {
    for (const [i, item] of (source[list] ?? []).entries()) {
      const command = 'command' in item ? item.command : undefined;
      if (item.at === undefined) add(`${list}[${i}].at`, { afterMs: item.atMs ?? 0 }, '', command);
      else add(`${list}[${i}].at`, item.at, `${list}[${i - 1}].at`, command);
    }
  }
  for (const [path, cue] of cuesOf(source)) if (!entries.has(path)) add(path, cue);
  return failures[0] ?? { ok: true, value: entries };
}

function play(source: CuedScenario, seed: number, entries: readonly Entry[]): ParseFailure | null {
  const run = EvaluatedRun.start({ ...replaceCues(source, () => 0), commands: [] }, seed);
  let waiting = entries;
  let unissued = entries.filter(({ command }) => command !== undefined);
  for (;;) {
    let view: View | undefined;
    for (const entry of waiting) {
      const start = entry.previous === undefined ? { atUs: 0 } : entry.previous.time;
      if (start === null) continue;
      entry.poll ??= waitForCue(run, entry.wait, start, 'scenario');
      entry.time = entry.poll(() => (view ??= run.view()));
    }
    waiting = waiting.filter(({ time }) => time === null);
    if (waiting.length === 0) return null;
    const overdue = waiting.find((entry) => run.nowUs - startOf(entry) > MAX_WAIT_S * 1_000_000);
    if (overdue !== undefined) return neverHappens(overdue, run);
    // Commands follow the checks, so that those of one instant are issued in the script's order, as in a replay.
    for (const { time, command } of unissued) if (time?.atUs === run.nowUs && command !== undefined) run.give(command);
    unissued = unissued.filter(({ time }) => time?.atUs !== run.nowUs);
    run.runTo(unissued.reduce((nextUs, { time }) => Math.min(nextUs, time?.atUs ?? Infinity), nextPollUs(run)));
  }
}

function startOf({ previous }: Entry): InstantUs {
  return previous === undefined ? 0 : (previous.time?.atUs ?? Infinity);
}

function neverHappens(entry: Entry, { rejections }: EvaluatedRun): ParseFailure {
  const awaited = [entry.wait.event, entry.wait.when].flatMap((one) =>
    one === undefined ? [] : [JSON.stringify(one)],
  );
  const causes = rejections.slice(0, 1).map(({ command, reason }) => `; ${command.type} was rejected: ${reason}`);
  return parseFailure(
    entry.path,
    `waits for ${awaited.join(' and ')}, which does not happen in the ${MAX_WAIT_S} s after ${startOf(entry) / 1_000_000} s${causes.join('')}`,
  );
}
