import type { Command } from '../engine/world/command.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { issueCommand } from '../engine/world/world.ts';
import { newWorld } from '../engine/world/new-world.ts';
import type { World } from '../engine/world/world-state.ts';
import { rulesOf, withCloseUp } from '../projection/story/close-ups/with-close-up.ts';
import type { PacePlan } from '../projection/story/pace-plan.ts';
import type { StoryView, StoryWatch } from '../projection/story/story-view.ts';
import { BranchHistory } from '../runtime/history/branch-history.ts';
import { BranchStory } from '../runtime/history/branch-story.ts';
import { StoryLookahead } from '../runtime/history/story-lookahead.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';

const REPLICAS_WATCH: StoryWatch = {
  stage: 'replicas',
  focus: 'orders-0',
  topics: ['orders'],
  clients: null,
  followsSamples: false,
};

export function newStory(line: BranchHistory, watch: StoryWatch): BranchStory {
  return new BranchStory(line, watch, rulesOf(watch));
}

/** Returns a story as the page receives it. */
export function storyViewAt(story: BranchStory, world: World): StoryView {
  return withCloseUp(story.viewAt(world), story.watch, { world, builder: story.builderAt(world), branch: story.line });
}

/** Runs a scenario's cluster without its script, and tells its story as the history Worker does. */
export class StoryRun {
  readonly line: BranchHistory;
  readonly story: BranchStory;

  constructor(scenario: Scenario, watch: Partial<StoryWatch> = {}, startMs = 30_000) {
    this.line = new BranchHistory(newWorld(scenario, scenario.seed, { codecs }));
    this.story = newStory(this.line, { ...REPLICAS_WATCH, ...watch });
    this.advance(startMs);
  }

  get nowUs(): number {
    return this.line.world.nowUs;
  }

  issue(command: Command): void {
    const outcome = issueCommand(this.line.world, command);
    if (!outcome.ok) throw new Error(outcome.reason);
  }

  advance(ms: number): StoryView {
    const { line, story } = this;
    line.run(this.nowUs + Math.round(ms * 1000), {
      trace: (record) => story.traced(record),
      packets: (packets) => story.sent(line.world, packets),
      afterStep: (runner) => story.stepped(runner),
    });
    return storyViewAt(story, line.world);
  }

  /** Returns Auto's plan for the whole story. */
  plan(): PacePlan {
    const lookahead = new StoryLookahead(this.story, this.line.world);
    while (lookahead.advance(this.nowUs));
    return lookahead.plan();
  }
}
