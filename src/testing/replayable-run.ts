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
import type { RunReplayer } from '../projection/flow/recording.ts';

/** Plays a scenario to `untilMs` and returns a way to replay it from an earlier checkpoint. */
export function playReplayableRun(
  scenario: Scenario,
  { keptMs, untilMs }: { readonly keptMs: number; readonly untilMs: number },
): RunReplayer {
  const player = newPlayer(scenario, { unchecked: true });
  playUntil(player, keptMs);
  const checkpoint = checkpointWorld(player.world);
  playUntil(player, untilMs);
  return replayFrom(player.world, checkpoint);
}

function replayFrom(world: World, checkpoint: WorldCheckpoint): RunReplayer {
  const run = (replayed: World, untilUs: number, sink: WorldSink): void => {
    for (;;) {
      const next: IssuedCommand | undefined = world.commands[replayed.commands.length];
      if (next === undefined || next.atUs >= untilUs) return runUntil(replayed, untilUs, sink);
      runUntil(replayed, next.atUs, sink);
      applyIssued(replayed, next);
    }
  };
  return {
    startUs: () => 0,
    worldAt: (atUs) => {
      const replayed = restoreWorld(world, checkpoint);
      run(replayed, atUs, {});
      return replayed;
    },
    run,
  };
}
