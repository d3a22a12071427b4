import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { World } from '../../engine/world/world-state.ts';
import { share } from '../../projection/share.ts';
import { PARTITION_RULES } from '../../projection/story/story-rules.ts';
import { isOfCloseUp, type StoryView, type StoryWatch } from '../../projection/story/story-view.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';
import { BranchStory } from '../history/branch-story.ts';
import { previousStepUs } from '../history/previous-step.ts';
import type { BranchView } from '../history/branch-view.ts';
import { StoryLookahead } from '../history/story-lookahead.ts';
import type { WatchedPanels } from './watched-panels.ts';

type StoryRequest = Extract<ToViewPort, { type: 'watchStory' | 'watchPace' | 'findNextStep' }>;

/** Returns the code of the close-ups, which is loaded with that of the panels. */
type CloseUps = () => Pick<WatchedPanels, 'withCloseUp' | 'rulesOf'>;

/** Sends the stage its story, and Auto its plan. Neither costs anything while it is not watched. */
export class StoryPublisher {
  private readonly post: (message: FromViewPort) => void;
  private readonly closeUps: CloseUps;
  private watch: StoryWatch | null = null;
  private plansPace = false;
  private story: BranchStory | null = null;
  private lookahead: StoryLookahead | null = null;
  private view: StoryView | undefined;

  constructor(post: (message: FromViewPort) => void, closeUps: CloseUps) {
    this.post = post;
    this.closeUps = closeUps;
  }

  take(message: StoryRequest, shown: BranchView | null): void {
    if (message.type === 'findNextStep') {
      const story = shown === null ? null : this.storyOf(shown);
      const atUs = shown === null || story === null ? null : new StoryLookahead(story, shown.world()).nextOutcomeUs();
      return this.post({ type: 'nextStep', request: message.request, atUs });
    }
    if (message.type === 'watchPace') {
      this.plansPace = message.isWatched;
      this.lookahead = null;
    } else {
      if (storyNameOf(message.watch) !== storyNameOf(this.watch)) this.reset();
      this.watch = message.watch;
      this.view = undefined;
    }
    if (shown !== null) this.show(shown);
  }

  /** Drops what is known of the open branch, because another one is opened. */
  reset(): void {
    this.story = null;
    this.lookahead = null;
    this.view = undefined;
  }

  traced(record: TraceRecord): void {
    this.story?.traced(record);
  }

  sent(world: World, packets: readonly Packet[]): void {
    this.story?.sent(world, packets);
  }

  stepped(runner: Runner): void {
    this.story?.stepped(runner);
  }

  show(shown: BranchView): void {
    const story = this.storyOf(shown);
    if (story === null) return;
    const world = shown.world();
    const { watch } = this;
    const plain = story.viewAt(world);
    const whole =
      watch !== null && isOfCloseUp(watch)
        ? this.closeUps().withCloseUp(plain, watch, { world, builder: story.builderAt(world), branch: story.line })
        : plain;
    const view = share(this.view, whole);
    if (view !== this.view) this.post({ type: 'stageStory', view });
    this.view = view;
    this.lookAhead(shown);
  }

  /** Extends the plan a little. Returns whether there may be more to find. */
  lookAhead(shown: BranchView): boolean {
    const { story } = this;
    if (story === null || !this.plansPace) return false;
    const world = shown.world();
    const known = this.lookahead?.appliesTo(world) === true ? this.lookahead : null;
    const knownCount = known?.stepCount;
    const lookahead = (this.lookahead = known ?? new StoryLookahead(story, world));
    const hasAdvanced = lookahead.advance(world.nowUs);
    if (lookahead.stepCount !== knownCount) this.post({ type: 'pacePlan', plan: lookahead.plan() });
    return hasAdvanced;
  }

  previousStepUs(shown: BranchView): InstantUs | null {
    const story = this.storyOf(shown);
    return story === null ? null : previousStepUs(story, shown.world());
  }

  private storyOf({ line }: BranchView): BranchStory | null {
    const { watch } = this;
    if (watch !== null)
      this.story ??= new BranchStory(
        line,
        watch,
        isOfCloseUp(watch) ? this.closeUps().rulesOf(watch) : PARTITION_RULES,
      );
    return this.story;
  }
}

/** The story stays the same while Disk only shows other segments or another batch, or Controllers other failovers. */
function storyNameOf(watch: StoryWatch | null): string {
  return JSON.stringify(watch && { ...watch, disk: watch.disk?.brokerId, failoversUs: null });
}
