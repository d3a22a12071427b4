import type { Cue, CuedScenario } from '../../scenario/format/cue.ts';
import type { Variant } from '../../scenario/built-in/built-in.ts';
import type { ScriptStep, StepTime } from '../format/lesson.ts';
import type { ScriptPlayer } from '../script/play-script.ts';
import { timeOf } from '../script/step-outcome.ts';

/**
 * Replaces the fixed times of a copied scenario's steps with the cues of its source, without moving any step. A step
 * can wait only from the step before it, so one whose event lies further back follows that step after a delay.
 */
export function attachCues(
  player: ScriptPlayer,
  steps: readonly ScriptStep[],
  { source, scenario }: Variant,
): readonly ScriptStep[] {
  const attached: ScriptStep[] = [];
  for (const step of steps) {
    const list = step.kind === 'action' ? 'commands' : 'captions';
    const { notBeforeMs = 0 } = step.at;
    const cue = source[list]?.find((_, i) => scenario[list]?.[i]?.atMs === notBeforeMs)?.at;
    if (cue === undefined) {
      attached.push(step);
      continue;
    }
    const previousUs = timeOf(player.play(attached).at(-1)) ?? (player.scenario.openMs ?? 0) * 1000;
    const atUs = Math.round(notBeforeMs * 1000);
    const awaited = awaitedBy(cue, source);
    const eventUs = player.timeOfNext(awaited, Math.max(atUs, previousUs + 1));
    const delayUs = atUs - (eventUs ?? previousUs);
    attached.push({
      ...step,
      at: { ...(eventUs === null ? {} : awaited), ...(delayUs > 0 ? { afterMs: delayUs / 1000 } : {}) },
    });
  }
  return attached;
}

/** Returns the event and the condition of a cue. A delay after a named cue has none of its own. */
function awaitedBy(cue: Cue, { cues = {} }: CuedScenario): StepTime {
  const { event, when } = typeof cue === 'string' ? (cues[cue] ?? {}) : cue;
  return { ...(event === undefined ? {} : { event }), ...(when === undefined ? {} : { when }) };
}
