import { newStory, storyViewAt } from '../story-run.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { projectFocus } from '../../projection/focus/project-focus.ts';
import type { CommandOutcome, Session, SessionListener } from '../../runtime/api/session.ts';
import { INITIAL_TIME_STATUS } from '../../runtime/api/time.ts';
import { BranchView, ViewDiffer } from '../../runtime/history/branch-view.ts';
import { RecordedRun } from '../../runtime/history/recorded-run.ts';
import { fixtureSession, INITIAL_STATUS } from '../fixtures/fixture-session.ts';
import type { LaneWatch } from '../../projection/focus/lanes-view.ts';
import type { StoryWatch } from '../../projection/story/story-view.ts';
import type { BranchStory } from '../../runtime/history/branch-story.ts';
import { previousStepUs } from '../../runtime/history/previous-step.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { messageId } from '../../projection/messages.ts';
import { isMetadataFetch, metadataChangesIn } from '../../projection/metadata-fetch.ts';
import { explain } from '../../projection/why/explain.ts';
import { Oracle } from './oracle.ts';

/** This is longer than any request waits in the clusters of the learners. */
const RECENT_US = 4_000_000;
const SECOND_US = 1_000_000;

/** Runs a branch in this thread and publishes it to a page, as the history Worker does. */
export class LearnerSession {
  shown: BranchView;
  readonly openedUs: number;
  storyWatch: StoryWatch | null = null;
  /** The packets that the open branch has sent since shortly before the visit, by message id. */
  readonly packets = new Map<number, Packet>();
  /** The number of those packets that belong to an election or to a call to ZooKeeper, or that carry metadata. */
  controlMessageCount = 0;
  private readonly differ = new ViewDiffer();
  private listener: SessionListener | null = null;
  private publishedTime = '';
  private lanes: readonly LaneWatch[] | undefined;
  private focus: string | null = null;
  private story: BranchStory | null = null;

  /** The page's side of the session. The methods that no learner uses are the fixture's. */
  readonly api: Session = {
    ...fixtureSession('loading', { nowMs: () => 0, everyFrame: () => () => undefined }),
    can: { seek: true, changeTiming: false, manageRun: true },
    open: (listener) => {
      this.listener = listener;
      this.publish();
      listener.opened({ ...INITIAL_STATUS, playing: true }, null);
    },
    presentUs: () => this.nowUs,
    play: () => this.listener?.status({ ...INITIAL_STATUS, playing: true }),
    pause: () => this.listener?.status(INITIAL_STATUS),
    seekToPreviousStep: () => {
      const atUs = this.story === null ? null : previousStepUs(this.story, this.shown.world());
      if (atUs !== null) this.shown.lookAt(Math.max(this.openedUs, atUs));
    },
    watchFocus: (key, lanes) => {
      this.lanes = lanes;
      this.focus = key;
      this.publishFocus();
    },
    watchStory: (watch) => {
      this.storyWatch = watch;
      this.publishStory();
    },
    send: (command) => Promise.resolve(this.issue(command)),
    requestExplanation: (question) => Promise.resolve(explain(this.shown.explanationContext(), question)),
  };

  constructor(booted: BranchView) {
    this.shown = forkOf(booted);
    this.openedUs = this.nowUs;
    this.shown.line.replay(this.nowUs - RECENT_US, this.nowUs, { packets: (packets) => this.remember(packets) });
  }

  get nowUs(): number {
    return this.shown.seekUs ?? this.shown.line.world.nowUs;
  }

  /** Moves the displayed time. In the past it replays, and beyond the head it runs the engine. */
  advance(ms: number): void {
    const { line, recorded } = this.shown;
    const untilUs = Math.max(this.openedUs, this.nowUs + ms * 1000);
    // A run with hardware is measured at every whole second.
    const nextSecondUs = (): number => (Math.floor(line.world.nowUs / SECOND_US) + 1) * SECOND_US;
    while (recorded.load !== null && nextSecondUs() <= untilUs) {
      this.runTo(nextSecondUs());
      recorded.load.sample(line.world);
    }
    this.runTo(untilUs);
    this.shown.lookAt(untilUs);
  }

  private runTo(untilUs: number): void {
    const { line, recorded } = this.shown;
    line.run(untilUs, {
      trace: (record) => {
        recorded.traced(record, line.world);
        if (this.story?.line === line) this.story.traced(record);
      },
      afterStep: (runner) => (this.story?.line === line ? this.story.stepped(runner) : undefined),
      packets: (packets) => {
        recorded.sent(line.world, packets);
        this.remember(packets);
        if (this.story?.line === line) this.story.sent(line.world, packets);
      },
    });
  }

  /** Starts a branch if the past is displayed, which drops the later commands. */
  branch(): void {
    if (this.shown.seekUs === null) return;
    this.shown = forkOf(this.shown);
    for (const [id, { sentUs }] of this.packets) if (sentUs >= this.nowUs) this.packets.delete(id);
  }

  publish(): void {
    const { seekUs, line } = this.shown;
    const time = `${seekUs === null} ${line.world.commands.length} ${line.world.commands.at(-1)?.atUs}`;
    if (time !== this.publishedTime)
      this.listener?.time({
        ...INITIAL_TIME_STATUS,
        mode: seekUs === null ? 'live' : 'history',
        headUs: line.world.nowUs,
        userCommands: line.world.commands
          .filter(({ atUs }) => atUs >= this.openedUs)
          .map(({ atUs, command }) => ({ atUs, type: command.type })),
      });
    this.publishedTime = time;
    this.listener?.view(this.differ.next(this.shown.project()));
    this.publishFocus();
    this.publishStory();
  }

  /** Returns the engine's facts at the displayed time. */
  oracle(): Oracle {
    return new Oracle(this.shown.world(), this.shown.recorded.recordsBetween(0, this.nowUs));
  }

  /** Returns what the page would be sent now, without drawing it. */
  peek(): Pick<PlaygroundState, 'view' | 'stageStory'> {
    return { view: this.shown.project(), stageStory: this.story && storyViewAt(this.story, this.shown.world()) };
  }

  private remember(packets: readonly Packet[]): void {
    for (const packet of packets) this.packets.set(messageId(packet), packet);
    this.controlMessageCount += packets.filter(isControlMessage).length;
  }

  private publishStory(): void {
    const { storyWatch: watch, shown } = this;
    if (this.story?.line !== shown.line || this.story.watch !== watch)
      this.story = watch === null ? null : newStory(shown.line, watch);
    if (this.story !== null) this.listener?.stageStory(storyViewAt(this.story, shown.world()));
  }

  private publishFocus(): void {
    if (this.focus === null) return;
    this.listener?.focus(projectFocus(this.shown.world(), this.shown.written(), this.focus, null, this.lanes));
  }

  private issue(command: Command): CommandOutcome {
    this.branch();
    const { world } = this.shown.line;
    const outcome = issueCommand(world, command);
    return outcome.ok ? { ok: true, commandId: world.commands.at(-1)?.id ?? 0 } : outcome;
  }
}

function isControlMessage({ message }: Packet): boolean {
  if (message?.kind !== 'request' && message?.kind !== 'response')
    return /^(zkRe|zkWatch|zabN)/.test(message?.kind ?? '');
  if (message.api !== 'Fetch') return /Vote|Quorum|Snapshot|Envelope|LeaderAndIsr/.test(message.api);
  return message.kind === 'response' && isMetadataFetch(message) && metadataChangesIn(message) !== null;
}

function forkOf(parent: BranchView): BranchView {
  const line = parent.line.fork(parent.world().nowUs);
  const recorded = new RecordedRun(line, parent.recorded);
  while (!recorded.catchUp());
  return new BranchView(line, recorded);
}
