import {
  applyIssued,
  checkpointWorld,
  restoreWorld,
  runUntil,
  type WorldCheckpoint,
  type WorldSink,
} from '../engine/world/world.ts';
import type { IssuedCommand, World } from '../engine/world/world-state.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import type { RunAgain } from '../projection/flow/recording.ts';

/** Plays a scenario to `untilMs` and returns a way to replay it from an earlier checkpoint. */
export function playedFlow(
  scenario: Scenario,
  { keptMs, untilMs }: { readonly keptMs: number; readonly untilMs: number },
): RunAgain {
  const player = newPlayer(scenario, { unchecked: true });
  playUntil(player, keptMs);
  const kept = checkpointWorld(player.world);
  playUntil(player, untilMs);
  return runAgainFrom(player.world, kept);
}

function runAgainFrom(world: World, kept: WorldCheckpoint): RunAgain {
  const run = (again: World, untilUs: number, sink: WorldSink): void => {
    for (;;) {
      const next: IssuedCommand | undefined = world.commands[again.commands.length];
      if (next === undefined || next.atUs >= untilUs) return runUntil(again, untilUs, sink);
      runUntil(again, next.atUs, sink);
      applyIssued(again, next);
    }
  };
  return {
    worldAt: (atUs) => {
      const again = restoreWorld(world, kept);
      run(again, atUs, {});
      return again;
    },
    run,
  };
}
