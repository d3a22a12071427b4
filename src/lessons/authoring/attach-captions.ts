import type { Cue, CuedScenario } from '../../scenario/format/cue.ts';
import type { ScriptStep, StepTime } from '../format/lesson.ts';
import { waitsForEvent } from '../script/edit-script.ts';
import type { ScriptPlayer } from '../script/play-script.ts';
import { timeOf } from '../script/step-outcome.ts';

/**
 * Gives the captions of a copied scenario back the events and conditions that they wait for there. A step's wait begins
 * at the step before it, and a cue's may not, so a caption keeps its fixed time if the cue would move it.
 */
export function attachCaptions(
  player: ScriptPlayer,
  steps: readonly ScriptStep[],
  source: CuedScenario,
): readonly ScriptStep[] {
  const timesUs = player.play(steps).map(timeOf);
  const attached: ScriptStep[] = [];
  for (const [i, step] of steps.entries()) {
    const caption = source.captions?.find(({ text }) => step.kind === 'caption' && text.en === step.text.en);
    const candidate = { ...step, at: waitOf(caption?.at ?? {}, source) };
    const isSame = waitsForEvent(candidate.at) && timeOf(player.play([...attached, candidate])[i]) === timesUs[i];
    attached.push(isSame ? candidate : step);
  }
  return attached;
}

/** Follows the names of cues to the one that waits for something. */
function waitOf(cue: Cue, source: CuedScenario): StepTime {
  const { after, ...own } = typeof cue === 'string' ? { after: cue } : cue;
  if (after === undefined || waitsForEvent(own)) return own;
  const named = waitOf(source.cues?.[after] ?? {}, source);
  return own.afterMs === undefined ? named : { ...named, afterMs: (named.afterMs ?? 0) + own.afterMs };
}
