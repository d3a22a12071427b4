import type { RunRequest } from '../api/messages.ts';
import type { BranchState } from './branches.ts';
import type { Caption } from '../../engine/world/scenario.ts';
import { toSharedCommand, includesCommand } from '../api/script.ts';
import type { LiveRun } from './open-run.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';

/**
 * Returns the captions that are true of a branch: those up to the first command that differs from the scenario's own.
 * With another seed the events have other times, so there are none.
 */
export function captionsOf(
  { scenario, seed }: Pick<RunRequest, 'scenario' | 'seed'>,
  { commands, pending }: Pick<BranchState, 'commands' | 'pending'>,
): readonly Caption[] {
  if (scenario.captions === undefined || seed !== scenario.seed) return [];
  const own = scenario.commands.map(toSharedCommand);
  const actual = [...commands, ...pending];
  const differing = [
    ...actual.filter((one) => !includesCommand(own, one)),
    ...own.filter((one) => !includesCommand(actual, one)),
  ];
  const endUs = Math.min(...differing.map(({ atUs }) => atUs));
  if (endUs === Infinity) return scenario.captions;
  // An empty caption ends the last true one.
  return [
    ...scenario.captions.filter(({ atMs }) => atMs * 1000 <= endUs),
    { atMs: endUs / 1000, text: inOneLanguage('') },
  ];
}

/** Returns the first time after `fromUs` and up to `toUs` at which a caption pauses playback, or null. */
export function captionPauseUs(run: LiveRun, fromUs: InstantUs, toUs: InstantUs): InstantUs | null {
  const isDue = ({ atMs, pauses }: Caption): boolean =>
    pauses === true && instantOf(atMs) > fromUs && instantOf(atMs) <= toUs;
  // This runs on every frame, so the commands are compared only when a pause is due.
  if (run.request.scenario.captions?.some(isDue) !== true) return null;
  const caption = captionsOf(run.request, run.branches.open).find(isDue);
  return caption === undefined ? null : instantOf(caption.atMs);
}

function instantOf(atMs: number): InstantUs {
  return Math.round(atMs * 1000);
}
