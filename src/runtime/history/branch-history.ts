import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import {
  applyIssued,
  checkpointWorld,
  restoreWorld,
  runUntil,
  type WorldCheckpoint,
  type WorldSink,
} from '../../engine/world/world.ts';
import { nextCommandId, type IssuedCommand, type World } from '../../engine/world/world-state.ts';
import type { RunReplayer } from '../../projection/flow/recording.ts';
import { checkpointIfDue, checkpointBefore, newCheckpoints, type Checkpoints } from './checkpoints.ts';

/**
 * The history of one branch: the world at its head and checkpoints of earlier times. A past state is replayed from the
 * nearest checkpoint into a separate world, so using it never affects the branch.
 */
export class BranchHistory {
  readonly world: World;
  readonly checkpoints: Checkpoints;
  /** Extra checkpoints around recent seeks, which make stepping back cheap. */
  private near: WorldCheckpoint[] = [];
  private looked: World | null = null;

  constructor(world: World, checkpoints: Checkpoints = newCheckpoints(world)) {
    this.world = world;
    this.checkpoints = checkpoints;
  }

  /** The earliest time that can be replayed. It is zero unless the oldest checkpoints were dropped. */
  get startUs(): InstantUs {
    return this.checkpoints.kept[0]?.atUs ?? 0;
  }

  /** Advances the head to `untilUs`. */
  run(untilUs: InstantUs, sink: WorldSink): void {
    const { world, checkpoints } = this;
    while (world.nowUs < untilUs) {
      runUntil(world, Math.min(untilUs, world.nowUs + CHECK_INTERVAL_US), sink);
      checkpointIfDue(checkpoints, world);
    }
  }

  /** Returns the world after all events before `atUs`. The next call may mutate the result. */
  worldAt(atUs: InstantUs): World {
    const start = this.nearest(atUs);
    let { looked } = this;
    if (looked !== null && looked.nowUs < start.atUs && start.stepCount - looked.stepCount <= CHECKED_STEPS) {
      // When seeking forward, verify the replayed state against the checkpoint of the original run.
      runWithCommands(looked, this.world.commands, start.atUs);
      assertSame(looked, start);
    }
    if (looked === null || looked.nowUs > atUs || looked.nowUs < start.atUs) looked = this.restore(start);
    while (looked.nowUs < atUs) {
      runWithCommands(looked, this.world.commands, Math.min(atUs, looked.nowUs + CHECK_INTERVAL_US));
      if (looked.stepCount - this.nearest(looked.nowUs).stepCount >= SEEK_CHECKPOINT_STEPS)
        this.near.push(checkpointWorld(looked));
    }
    if (this.near.length > MAX_SEEK_CHECKPOINTS) this.near.splice(0, this.near.length - MAX_SEEK_CHECKPOINTS);
    this.looked = looked;
    return looked;
  }

  /**
   * Replays up to `toUs` and returns a world that the caller owns. `sink` receives the events from `fromUs` on. Earlier
   * times than `startUs` count as that time.
   */
  replay(fromUs: InstantUs, toUs: InstantUs, sink?: WorldSink): World {
    const again = this.restore(this.nearest(Math.max(fromUs, this.startUs)));
    runWithCommands(again, this.world.commands, fromUs);
    runWithCommands(again, this.world.commands, toUs, sink);
    return again;
  }

  /** Returns an interface for replaying this branch in separate worlds. */
  again(): RunReplayer {
    return {
      startUs: () => this.startUs,
      worldAt: (atUs) => this.replay(atUs, atUs),
      run: (world, untilUs, sink) => runWithCommands(world, this.world.commands, untilUs, sink),
    };
  }

  /** Returns a new branch that shares this one's history and commands before `atUs`, or else all of them. */
  fork(atUs?: InstantUs): BranchHistory {
    const { kept: retained, limits } = this.checkpoints;
    const world = restoreWorld(this.world, checkpointWorld(atUs === undefined ? this.world : this.worldAt(atUs)));
    return new BranchHistory(world, {
      kept: retained.filter((one) => one.atUs <= world.nowUs),
      limits,
      denseFromUs: 0,
    });
  }

  /** Returns the time up to which this branch is identical to one with the given commands. */
  commonPrefixEndUs(commands: readonly IssuedCommand[]): InstantUs {
    const own = this.world.commands;
    let n = 0;
    while (n < own.length && n < commands.length && isSame(own[n], commands[n])) n++;
    return Math.min(this.world.nowUs, own[n]?.atUs ?? Infinity, commands[n]?.atUs ?? Infinity);
  }

  /** Returns the number of steps that a seek to `atUs` must replay. */
  stepsTo(atUs: InstantUs): number {
    const start = this.nearest(atUs);
    const again = this.restore(start);
    runWithCommands(again, this.world.commands, atUs);
    return again.stepCount - start.stepCount;
  }

  /** Releases the data that was cached for seeking. */
  clearSeekCache(): void {
    this.near = [];
    this.looked = null;
  }

  /** Restores a checkpoint with the branch's earlier commands, which the checkpoints of a served run do not contain. */
  private restore(checkpoint: WorldCheckpoint): World {
    const { commands, firstCommandId } = this.world;
    const count = checkpoint.firstCommandId + checkpoint.commands.length - firstCommandId;
    return restoreWorld(this.world, { ...checkpoint, commands: commands.slice(0, count), firstCommandId });
  }

  private nearest(atUs: InstantUs): WorldCheckpoint {
    let nearest = checkpointBefore(this.checkpoints, atUs) ?? checkpointWorld(this.world);
    for (const one of this.near) if (one.atUs <= atUs && one.atUs > nearest.atUs) nearest = one;
    return nearest;
  }
}

/** The interval at which the need for a checkpoint is tested. It does not affect results. */
const CHECK_INTERVAL_US = 500_000;
const SEEK_CHECKPOINT_STEPS = 250;
const CHECKED_STEPS = 300;
const MAX_SEEK_CHECKPOINTS = 60;

/** Asserts that a replayed world matches the checkpoint. A mismatch is a determinism bug in the engine. */
function assertSame(world: World, retained: WorldCheckpoint): void {
  const differing = world.runners.filter(({ state: { lanes } }, rank) => {
    const before = retained.runners[rank]?.state.lanes;
    return lanes.a !== before?.a || lanes.b !== before.b;
  });
  const hosts = differing.map((runner) => runner.environment.spec.host).join(', ');
  assert(differing.length === 0, `the past to come out as it was at ${retained.atUs} µs; it differs in ${hosts}`);
}

function isSame(a: IssuedCommand | undefined, b: IssuedCommand | undefined): boolean {
  return a === b || (a?.atUs === b?.atUs && JSON.stringify(a?.command) === JSON.stringify(b?.command));
}

/**
 * Runs to `untilUs` and applies each outstanding command at its time. Commands at exactly `untilUs` are not applied.
 */
export function runWithCommands(
  world: World,
  commands: readonly IssuedCommand[],
  untilUs: InstantUs,
  sink?: WorldSink,
): void {
  for (;;) {
    const next = commands[nextCommandId(world) - (commands[0]?.id ?? 0)];
    if (next === undefined || next.atUs >= untilUs) return runUntil(world, untilUs, sink);
    runUntil(world, next.atUs, sink);
    applyIssued(world, next);
  }
}
