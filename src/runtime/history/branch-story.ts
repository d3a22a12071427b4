import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { WorldSink } from '../../engine/world/world.ts';
import { projectStory } from '../../projection/story/project-story.ts';
import { isSameFrame, storyFrameOf } from '../../projection/story/story-frame.ts';
import { StoryLog } from '../../projection/story/story-log.ts';
import { StoryBuilder } from '../../projection/story/story-builder.ts';
import type { StoryRules } from '../../projection/story/story-rules.ts';
import type { StoryView, StoryWatch } from '../../projection/story/story-view.ts';
import { runWithCommands, type BranchHistory } from './branch-history.ts';

/** The log is kept from this long before the story, so that a short seek or an action needs no replay. */
const KEPT_US = 30_000_000;

/**
 * Derives the story of a branch at any time. At the head it listens to the running world. For any other time it replays
 * the seconds that the story needs.
 */
export class BranchStory {
  readonly line: BranchHistory;
  readonly watch: StoryWatch;
  readonly rules: StoryRules;
  private log: StoryLog | null = null;
  /** The world that has filled the log, or null if that is the head. */
  private replayed: World | null = null;
  private builder: StoryBuilder | null = null;

  constructor(line: BranchHistory, watch: StoryWatch, rules: StoryRules) {
    this.line = line;
    this.watch = watch;
    this.rules = rules;
  }

  traced(record: TraceRecord): void {
    if (this.replayed === null) this.log?.traced(record, this.line.world);
  }

  sent(world: World, packets: readonly Packet[]): void {
    if (this.replayed === null) this.log?.sent(world, packets);
  }

  stepped(runner: Runner): void {
    if (this.replayed === null) this.log?.stepped(runner);
  }

  /** `world` is the head or an earlier state of the branch. */
  viewAt(world: World): StoryView {
    return projectStory(world, this.watch, this.builderAt(world));
  }

  /** Returns the story that has been read up to the world's time. */
  builderAt(world: World): StoryBuilder {
    const frame = storyFrameOf(world);
    const log = this.logAt(world);
    if (this.builder?.log !== log || !isSameFrame(this.builder.frame, frame) || this.builder.untilUs > world.nowUs)
      this.builder = new StoryBuilder(world, log, frame);
    this.builder.readUntil(world.nowUs);
    return this.builder;
  }

  /** Returns a log that covers the story at the world's time. */
  logAt(world: World): StoryLog {
    const { line } = this;
    const startUs = Math.max(line.startUs, storyFrameOf(world).startUs);
    if (this.log === null || startUs < this.log.fromUs || startUs > (this.replayed?.nowUs ?? Infinity)) {
      this.replayed = line.replay(startUs, startUs);
      this.log = new StoryLog(this.watch, this.rules, this.replayed);
    }
    const { log, replayed } = this;
    if (replayed !== null && replayed.nowUs < world.nowUs)
      runWithCommands(replayed, line.world.commands, world.nowUs, sinkOf(log, replayed));
    if (world === line.world) this.replayed = null;
    log.evictBefore(startUs - KEPT_US);
    return log;
  }
}

export function sinkOf(log: StoryLog, world: World): WorldSink {
  return {
    trace: (record) => log.traced(record, world),
    packets: (packets) => log.sent(world, packets),
    afterStep: (runner) => log.stepped(runner),
  };
}
