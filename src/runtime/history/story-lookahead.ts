import type { InstantUs } from '../../engine/kernel/units.ts';
import { nextCommandId, type World } from '../../engine/world/world-state.ts';
import { checkpointWorld, restoreWorld, runUntil } from '../../engine/world/world.ts';
import { isDiskEvent, isPaced } from '../../projection/story/disk-steps.ts';
import { outcomeUsOf, paceSegments, type PacePlan } from '../../projection/story/pace-plan.ts';
import { settleUsOf } from '../../projection/story/project-story.ts';
import {
  ACTION_US,
  READING_US,
  SAMPLE_PERIOD_US,
  storyFrameOf,
  storyUsOf,
} from '../../projection/story/story-frame.ts';
import { StoryLog } from '../../projection/story/story-log.ts';
import { StoryBuilder } from '../../projection/story/story-builder.ts';
import type { StoryStep, StoryWatch } from '../../projection/story/story-view.ts';
import { sinkOf, type BranchStory } from './branch-story.ts';

const CHUNK_US = 500_000;
/** One call runs about this many engine steps, which takes less than a frame. */
const STEPS_PER_CALL = 400;
/** The lookahead gives up on a story after this many steps, because a large cluster cannot be hurried anyway. */
const MAX_STEPS = 40_000;

/**
 * Runs a copy of the world ahead to find the coming steps of the story, which is exact until the next command. Only the
 * pace uses what it finds, so the stage never shows the future.
 */
export class StoryLookahead {
  private readonly startUs: InstantUs;
  /** The time of the next command that is already known, after which the copy would be another run. */
  private readonly endUs: InstantUs;
  private readonly startStepCount: number;
  private readonly ahead: World;
  private readonly log: StoryLog;
  private readonly builder: StoryBuilder;
  private readonly watch: StoryWatch;
  /** Each followed sample record clears the builder's steps, so they are collected here. */
  private readonly steps = new Set<StoryStep>();

  constructor(story: BranchStory, world: World) {
    const { watch } = story;
    this.startUs = world.nowUs;
    this.endUs = Math.min(
      story.line.world.commands.find(({ id }) => id >= nextCommandId(world))?.atUs ?? Infinity,
      world.scenario.commands.reduce(
        (first, { atMs }) => (atMs * 1000 > world.nowUs ? Math.min(first, atMs * 1000) : first),
        Infinity,
      ),
    );
    this.startStepCount = world.stepCount;
    this.watch = watch;
    this.log = new StoryLog(watch, story.rules, world, story.logAt(world));
    this.ahead = restoreWorld(world, checkpointWorld(world));
    this.builder = new StoryBuilder(world, this.log, storyFrameOf(world));
    this.read();
  }

  /** Returns whether its findings apply to this state of the branch. */
  appliesTo(world: World): boolean {
    return (
      world.nowUs >= this.startUs &&
      world.nowUs <= this.endUs &&
      nextCommandId(world) === nextCommandId(this.ahead) &&
      storyFrameOf(world).cause?.commandId === this.builder.frame.cause?.commandId &&
      (this.builder.frame.cause !== null || world.nowUs < this.startUs + storyUsOf(world))
    );
  }

  /** Looks a little further. Returns false once it has seen enough for the given time. */
  advance(nowUs: InstantUs): boolean {
    const { ahead } = this;
    const { cause } = this.builder.frame;
    const sampleUs = this.watch.followsSamples ? nowUs + SAMPLE_PERIOD_US : 0;
    const untilUs = Math.min(this.endUs, cause === null ? sampleUs : cause.atUs + storyUsOf(ahead));
    const limit = Math.min(ahead.stepCount + STEPS_PER_CALL, this.startStepCount + MAX_STEPS);
    if (ahead.nowUs >= untilUs || ahead.stepCount >= limit) return false;
    while (ahead.nowUs < untilUs && ahead.stepCount < limit) {
      runUntil(ahead, Math.ceil(Math.min(this.endUs, ahead.nowUs + CHUNK_US)), sinkOf(this.log, ahead));
      this.read();
    }
    return true;
  }

  get stepCount(): number {
    return this.steps.size;
  }

  plan(): PacePlan {
    const { cause, sent } = this.builder.frame;
    // Nobody waits for the next sample record.
    const lengthUs = this.watch.followsSamples && sent === null ? ACTION_US : Infinity;
    const hurried = cause === null ? null : { fromUs: cause.atUs + READING_US, untilUs: cause.atUs + lengthUs };
    return {
      lastCommandId: nextCommandId(this.ahead) - 1,
      segments: paceSegments(
        [...this.steps],
        settleUsOf(this.ahead),
        hurried,
        (step) => step.kind === 'decision' && isDiskEvent(this.watch, step),
      ),
    };
  }

  /** Returns the time just after the story's next arrival or decision, or null if it has none. */
  nextOutcomeUs(): InstantUs | null {
    const nowUs = this.startUs;
    const next = (): number => Math.min(...[...this.steps].map(outcomeUsOf).filter((atUs) => atUs >= nowUs));
    while (next() >= this.ahead.nowUs && this.advance(nowUs));
    return next() === Infinity ? null : Math.ceil(Math.min(next(), this.endUs)) + 1;
  }

  private read(): void {
    this.builder.readUntil(this.ahead.nowUs);
    for (const step of this.builder.steps) if (isPaced(this.watch, step)) this.steps.add(step);
  }
}
