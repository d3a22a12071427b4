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
import type { IssuedCommand, World } from '../../engine/world/world-state.ts';
import { keepIfDue, momentBefore, newMoments, type Moments } from './moments.ts';

/**
 * One line of commands with all its past: the world at its edge, and moments on the way there. Whoever looks at an earlier moment gets a world of
 * its own, computed again from the nearest kept one; nothing that is done with it touches the line.
 */
export class Line {
  readonly world: World;
  readonly moments: Moments;
  /** Close together, where somebody looks around: a step back needs little computing. */
  private near: WorldCheckpoint[] = [];
  private looked: World | null = null;

  constructor(world: World, moments: Moments = newMoments(world)) {
    this.world = world;
    this.moments = moments;
  }

  /** Brings the edge to `untilUs`. */
  run(untilUs: InstantUs, sink: WorldSink): void {
    const { world, moments } = this;
    while (world.nowUs < untilUs) {
      runUntil(world, Math.min(untilUs, world.nowUs + STRETCH_US), sink);
      keepIfDue(moments, world);
    }
  }

  /** The world as it was at that moment, with every event before it handled; the next call may change it. */
  worldAt(atUs: InstantUs): World {
    const start = this.nearest(atUs);
    let { looked } = this;
    if (looked !== null && looked.nowUs < start.atUs && start.stepCount - looked.stepCount <= CHECKED_STEPS) {
      // On the way forward the past that was computed again meets what is kept of the run itself.
      runWithCommands(looked, this.world.commands, start.atUs);
      assertSame(looked, start);
    }
    if (looked === null || looked.nowUs > atUs || looked.nowUs < start.atUs) looked = restoreWorld(this.world, start);
    while (looked.nowUs < atUs) {
      runWithCommands(looked, this.world.commands, Math.min(atUs, looked.nowUs + STRETCH_US));
      if (looked.stepCount - this.nearest(looked.nowUs).stepCount >= NEAR_STEPS)
        this.near.push(checkpointWorld(looked));
    }
    if (this.near.length > MOST_NEAR) this.near.splice(0, this.near.length - MOST_NEAR);
    this.looked = looked;
    return looked;
  }

  /**
   * Plays a stretch of the past again. Answers with a world of the caller's own as it stands at `toUs`; `sink` hears of what happens from `fromUs` on.
   */
  replay(fromUs: InstantUs, toUs: InstantUs, sink?: WorldSink): World {
    const again = restoreWorld(this.world, this.nearest(fromUs));
    runWithCommands(again, this.world.commands, fromUs);
    runWithCommands(again, this.world.commands, toUs, sink);
    return again;
  }

  /** The past of this line, to be run again by whoever draws or counts it, in worlds of their own. */
  again(): { worldAt(atUs: InstantUs): World; run(world: World, untilUs: InstantUs, sink: WorldSink): void } {
    return {
      worldAt: (atUs) => this.replay(atUs, atUs),
      run: (world, untilUs, sink) => runWithCommands(world, this.world.commands, untilUs, sink),
    };
  }

  /** Another line, with this one's past up to a moment and its commands before that. */
  fork(atUs: InstantUs): Line {
    const { kept, limits } = this.moments;
    const world = restoreWorld(this.world, checkpointWorld(this.worldAt(atUs)));
    return new Line(world, { kept: kept.filter((one) => one.atUs <= atUs), limits, closeFromUs: 0 });
  }

  /** Up to when this line is the same as another one with these commands. */
  agreesUntil(commands: readonly IssuedCommand[]): InstantUs {
    const own = this.world.commands;
    let n = 0;
    while (n < own.length && n < commands.length && isSame(own[n], commands[n])) n++;
    return Math.min(this.world.nowUs, own[n]?.atUs ?? Infinity, commands[n]?.atUs ?? Infinity);
  }

  /** How many steps must be computed again to show that moment. */
  stepsTo(atUs: InstantUs): number {
    const start = this.nearest(atUs);
    const again = restoreWorld(this.world, start);
    runWithCommands(again, this.world.commands, atUs);
    return again.stepCount - start.stepCount;
  }

  /** Nobody looks around any more. */
  forgetNear(): void {
    this.near = [];
    this.looked = null;
  }

  private nearest(atUs: InstantUs): WorldCheckpoint {
    let nearest = momentBefore(this.moments, atUs) ?? checkpointWorld(this.world);
    for (const one of this.near) if (one.atUs <= atUs && one.atUs > nearest.atUs) nearest = one;
    return nearest;
  }
}

/** Windows are cut here to see whether a moment is due; results do not depend on it. */
const STRETCH_US = 500_000;
const NEAR_STEPS = 250;
const CHECKED_STEPS = 300;
const MOST_NEAR = 60;

/** A past that comes out otherwise than the run was is a bug of the engine, and is told as one. */
function assertSame(world: World, kept: WorldCheckpoint): void {
  const differing = world.runners.filter(({ state: { lanes } }, rank) => {
    const before = kept.runners[rank]?.state.lanes;
    return lanes.a !== before?.a || lanes.b !== before.b;
  });
  const hosts = differing.map((runner) => runner.environment.spec.host).join(', ');
  assert(differing.length === 0, `the past to come out as it was at ${kept.atUs} µs; it differs in ${hosts}`);
}

function isSame(a: IssuedCommand | undefined, b: IssuedCommand | undefined): boolean {
  return a === b || (a?.atUs === b?.atUs && JSON.stringify(a?.command) === JSON.stringify(b?.command));
}

/** Runs to `untilUs`, giving each command that the world has not had yet at its time; those at `untilUs` itself are still to come. */
export function runWithCommands(
  world: World,
  commands: readonly IssuedCommand[],
  untilUs: InstantUs,
  sink?: WorldSink,
): void {
  for (;;) {
    const next = commands[world.commands.length];
    if (next === undefined || next.atUs >= untilUs) return runUntil(world, untilUs, sink);
    runUntil(world, next.atUs, sink);
    applyIssued(world, next);
  }
}
