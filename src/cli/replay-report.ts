import type { Recording } from '../scenario/recording/recording.ts';
import type { ScenarioRun } from '../runtime/in-process/play-scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { RunStrings } from './run-strings-en.ts';

/** Returns the notices that precede a replay: the recording's engine version differs, or it ended early. */
export function replayNotices({ run, end }: Recording, strings: RunStrings): string[] {
  const recorded = run.engineVersion ?? ENGINE_VERSION;
  return [
    ...(recorded === ENGINE_VERSION ? [] : [strings.otherEngine({ recorded, current: ENGINE_VERSION })]),
    ...(end === 'stopped' ? [] : [strings.endedEarly[end]]),
  ];
}

/** Compares a replay with its recording. A different trace hash is a failure only on the same engine version. */
export function replayVerdict(
  { run }: Recording,
  replay: ScenarioRun,
  strings: RunStrings,
): { readonly text: string; readonly isFailure: boolean } {
  if (run.traceHash === null || replay.world.nowUs !== run.momentUs || replay.world.seed !== run.seed)
    return { text: strings.replayNotCompared, isFailure: false };
  return replay.traceHash === run.traceHash
    ? { text: strings.replayMatches, isFailure: false }
    : { text: strings.replayDiffers(run.traceHash), isFailure: run.engineVersion === ENGINE_VERSION };
}
