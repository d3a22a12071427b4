import type { Scenario, TimedCommand } from '../engine/world/scenario.ts';
import { toSharedCommand } from '../runtime/api/script.ts';
import { resolveCues } from '../runtime/cues/resolve-cues.ts';
import type { Cue, Cued } from '../scenario/format/cue.ts';
import { scenarioOfRun } from '../scenario/links/exported-scenario.ts';
import { decodeLink, encodeLink } from '../scenario/links/link.ts';

/**
 * Returns the scenario with more commands, which come first in `commands`, and with `untilMs` at a cue. That cue and the
 * first added command wait from time 0, and each later command from the one before it.
 */
function scene(scenario: Scenario, until: Cue, commands: readonly Cued<TimedCommand>[] = []): Scenario {
  const { untilMs: _, ...rest } = scenario;
  const resolved = resolveCues({ ...rest, commands: [...commands, ...scenario.commands], claims: [], until });
  if (!resolved.ok) throw new Error(`${scenario.name}: ${resolved.path} ${resolved.reason}`);
  return resolved.value;
}

/** Returns the time of a cue in a scenario, in milliseconds. */
export function timeOf(scenario: Scenario, cue: Cue): number {
  return scene(scenario, cue).untilMs;
}

/** Returns a link that opens at a cue, with the added commands of `scene`. Both links lack the leading `#/1/`. */
export function sceneLink(link: string, at: Cue, commands: readonly Cued<TimedCommand>[] = []): string {
  const decoded = decodeLink(`#/1/${link}`);
  if (!decoded.ok) throw new Error(`${link}: ${decoded.reason}`);
  const { run } = decoded;
  const played = scene(scenarioOfRun(run), at, commands);
  const added = played.commands.slice(0, commands.length).map(toSharedCommand);
  const encoded = encodeLink({
    ...run,
    commands: [...added, ...run.commands].toSorted((a, b) => a.atUs - b.atUs),
    momentUs: Math.round(played.untilMs * 1000),
  });
  if (!encoded.ok) throw new Error(`${link}: ${encoded.reason}`);
  return encoded.link.replace('#/1/', '');
}
