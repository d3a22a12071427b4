import type { Recording } from '../scenario/recording/recording.ts';
import type { ScenarioRun } from '../runtime/in-process/play-scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { RunStrings } from './run-strings-en.ts';
import { hashOf, newPlayer, playUntil } from '../runtime/in-process/player.ts';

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
  { run, syncPoints }: Recording,
  replay: ScenarioRun,
  strings: RunStrings,
): { readonly text: string; readonly isFailure: boolean } {
  if (run.traceHash === null || replay.world.nowUs !== run.momentUs || replay.world.seed !== run.seed)
    return { text: strings.replayNotCompared, isFailure: false };
  if (replay.traceHash === run.traceHash) return { text: strings.replayMatches, isFailure: false };
  const player = newPlayer(replay.world.scenario, { unchecked: true });
  const first = syncPoints.findIndex(({ atUs, traceHash }) => {
    playUntil(player, atUs / 1000);
    return hashOf(player) !== traceHash;
  });
  const interval = { fromUs: syncPoints[first - 1]?.atUs ?? 0, toUs: syncPoints[first]?.atUs ?? run.momentUs };
  return {
    text: `${strings.replayDiffers(run.traceHash)} ${strings.replayDiverged(interval)}`,
    isFailure: run.engineVersion === ENGINE_VERSION,
  };
}
