import { READ_ONLY_COMMANDS } from '../../projection/read-only-commands.ts';
import { ANY_EVENT, matchesFilter } from '../../projection/event-filter.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { traceHash } from '../../engine/world/world.ts';
import type { World } from '../../engine/world/world-state.ts';
import { estimateCheckpointBytes, longestGapUs } from '../history/checkpoints.ts';
import type { BranchHistory } from '../history/branch-history.ts';
import type { HistoryObserver } from '../workers/history.ts';
import type { Port } from '../workers/messages.ts';
import { withAdminMessagesOnly } from '../../projection/messages.ts';
import { SAMPLE_US } from '../../projection/metrics/recorder.ts';
import type { EventView, MessagesWatch, View } from '../../projection/view.ts';
import { ComparedBranchRunner } from '../history/compared-branch.ts';
import type { FromViewPort, SeekTarget, ToViewPort } from '../api/messages.ts';
import { WatchedReadings } from '../expressions/readings.ts';
import { RecordedRun, type RecordingOptions } from '../history/recorded-run.ts';
import { BranchView, ViewDiffer } from '../history/branch-view.ts';
import type { watchedPanels, WatchedPanels } from './watched-panels.ts';
import { isStop } from '../../projection/event-classes.ts';
import { StoryPublisher } from './story-publisher.ts';
import { NO_LOGS } from '../../projection/logs/log-view.ts';
import type { FocusView } from '../../projection/focus/focus-view.ts';
import type { LaneWatch } from '../../projection/focus/lanes-view.ts';
import { projectFocus } from '../../projection/focus/project-focus.ts';

interface WatchedFocus {
  readonly key: string;
  readonly lanes?: readonly LaneWatch[];
  readonly view: FocusView | null;
}

/** Publishes a run to the page: the view at the head or at a past time, the open panels and the compared branch. */
export class RunPublisher implements HistoryObserver {
  readonly samples = { everyUs: SAMPLE_US, take: (world: World): void => this.open().recorded.sample(world) };
  private readonly port: Port<FromViewPort, ToViewPort>;
  private readonly createPanels: typeof watchedPanels;
  private readonly newLoadHistory: RecordingOptions['newLoadHistory'];
  /** This is null until a panel sends its first message. */
  private panels: WatchedPanels | null = null;
  private focus: WatchedFocus | null = null;
  private readonly story: StoryPublisher;
  private readonly recordings = new WeakMap<BranchHistory, RecordedRun>();
  private shown: BranchView | null = null;
  /**
   * The previously displayed branch. It is retained until the new branch advances, because the switch may be temporary.
   */
  private left: BranchView | null = null;
  private readonly differ = new ViewDiffer();
  private course: readonly EventView[] | null = null;
  private comparedBranch: ComparedBranchRunner | null = null;
  private readings: WatchedReadings | null = null;
  private messages: MessagesWatch = 'all';
  private wanted = false;
  private isDirty = false;
  private isFirst = true;
  /** The messages of the view that is being published. */
  private batch: FromViewPort[] | null = null;

  constructor(
    port: Port<FromViewPort, ToViewPort>,
    createPanels: typeof watchedPanels,
    newLoadHistory?: RecordingOptions['newLoadHistory'],
  ) {
    this.newLoadHistory = newLoadHistory;
    this.port = port;
    this.createPanels = createPanels;
    this.story = new StoryPublisher(
      (message) => this.post(message),
      () => this.openPanels(),
    );
    port.onMessage((message) => this.take(message));
  }

  opened(line: BranchHistory, from: BranchHistory | null, shownUs: InstantUs = 0): void {
    const shared = from === null ? null : (this.recordings.get(from) ?? null);
    const recorded =
      this.recordings.get(line) ?? new RecordedRun(line, shared, { shownUs, newLoadHistory: this.newLoadHistory });
    this.recordings.set(line, recorded);
    this.switchTo(line, recorded);
  }

  /** Displays a history at its head. The caller feeds `recorded`, unless it came from `opened`. */
  switchTo(line: BranchHistory, recorded: RecordedRun): void {
    const back = this.left?.line === line ? this.left : null;
    this.left = this.shown;
    this.shown = back ?? new BranchView(line, recorded);
    this.course = null;
    this.panels?.forget();
    if (this.focus !== null) this.focus = { ...this.focus, view: null };
    this.story.reset();
  }

  traced(record: TraceRecord): void {
    const { recorded, line } = this.open();
    recorded.traced(record, line.world);
    this.story.traced(record);
  }

  sent(world: World, packets: readonly Packet[]): void {
    this.open().recorded.sent(world, packets);
    this.story.sent(world, packets);
  }

  stepped(runner: Runner): void {
    this.story.stepped(runner);
  }

  advanced(): void {
    this.left = null;
    this.isDirty = true;
    this.publishChanges();
  }

  failed(): void {
    this.advanced();
  }

  compared(line: BranchHistory | null, upcoming: ComparedBranchRunner['upcoming']): void {
    const recorded = line === null ? undefined : this.recordings.get(line);
    this.comparedBranch =
      line === null || recorded === undefined ? null : new ComparedBranchRunner(line, recorded, upcoming);
    // Clear the previous comparison, because the first delta of the new one does not remove stale entries.
    this.post({ type: 'compared', compared: null });
    this.publishComparedBranch();
  }

  private open(): BranchView {
    if (this.shown === null) throw new Error('no run is open');
    return this.shown;
  }

  private take(message: ToViewPort): void {
    const { shown } = this;
    switch (message.type) {
      case 'want':
        this.wanted = true;
        if (shown?.recorded.catchUp() === true) this.isDirty = true;
        if (shown?.recorded.catchUpMetrics() === true) {
          this.panels?.resetSamples();
          this.panels?.show(shown.world());
        }
        this.requestPolling();
        this.publishChanges();
        if (shown !== null && this.story.lookAhead(shown)) this.post({ type: 'readingOn' });
        return shown?.recorded.pack();
      case 'look':
        return shown === null ? undefined : this.look(shown, message.at);
      case 'watchMessages':
        return this.watchMessages(message.which);
      case 'watchStory':
      case 'watchPace':
      case 'findNextStep':
        return this.story.take(message, shown);
      case 'watchFocus':
        this.focus = message.key === null ? null : { ...message, key: message.key, view: null };
        if (shown !== null) this.publishFocus(shown);
        return this.requestPolling();
      case 'readLogs': {
        const page = shown?.recorded.logs.read(message.query, shown.world()) ?? NO_LOGS;
        return this.post({ type: 'logs', request: message.request, page });
      }
      case 'readClientTrace': {
        const untilUs = shown?.world().nowUs ?? message.fromUs;
        const all = untilUs > message.fromUs ? (shown?.recorded.recordsBetween(message.fromUs, untilUs) ?? []) : [];
        const range = { records: all.filter(({ event }) => 'client' in event), untilUs };
        return this.post({ type: 'clientTrace', request: message.request, range });
      }
      case 'watchReadings':
        this.readings = message.watch === null ? null : new WatchedReadings(message.watch);
        return shown === null || this.readings === null ? undefined : this.read(shown, shown.project());
      default:
        this.openPanels().take(message, shown?.world() ?? null);
        return this.requestPolling();
    }
  }

  private openPanels(): WatchedPanels {
    return (this.panels ??= this.createPanels(
      (update) => this.post(update),
      () => this.open(),
    ));
  }

  private watchMessages(which: MessagesWatch): void {
    if (which === this.messages) return;
    this.messages = which;
    // Messages that are no longer wanted are removed by the next view.
    if (which === 'all' && this.shown !== null && !this.isFirst) this.show(this.shown);
  }

  /** Notifies the page of pending catch-up work, because an idle page does not poll. */
  private requestPolling(): void {
    if (this.shown?.recorded.hasCaughtUp() === false) this.post({ type: 'readingOn' });
  }

  private publishChanges(): void {
    if (!this.wanted || !this.isDirty || this.shown === null) return;
    this.wanted = false;
    this.isDirty = false;
    if (this.shown.seekUs !== null) this.publishEventHistory(this.shown);
    else this.show(this.shown);
    this.isFirst = false;
  }

  private post(message: FromViewPort): void {
    if (this.batch === null) this.port.post(message);
    else this.batch.push(message);
  }

  private show(shown: BranchView): void {
    const messages: FromViewPort[] = [];
    this.batch = messages;
    try {
      this.panels?.show(shown.world());
      this.publishFocus(shown);
      this.story.show(shown);
      const view = shown.project();
      this.publishView(view);
      this.read(shown, view);
      this.publishComparedBranch();
    } finally {
      this.batch = null;
      this.post({ type: 'batch', messages });
    }
  }

  private publishView(view: View): void {
    const delta = this.differ.next(this.messages === 'all' ? view : withAdminMessagesOnly(view));
    this.post({ type: 'delta', delta });
  }

  private publishFocus(shown: BranchView): void {
    const { focus } = this;
    if (focus === null) return;
    const view = projectFocus(shown.world(), shown.written(), focus.key, focus.view, focus.lanes);
    if (view !== focus.view) this.post({ type: 'focus', view });
    this.focus = { ...focus, view };
  }

  private read(shown: BranchView, view: View): void {
    const readings = this.readings?.next(shown, view) ?? null;
    if (readings !== null) this.post({ type: 'readings', readings });
  }

  private publishComparedBranch(): void {
    if (this.comparedBranch === null || this.shown === null) return;
    const delta = this.comparedBranch.showAt(this.shown.world().nowUs);
    this.post({ type: 'compared', compared: { delta } });
  }

  private publishEventHistory({ recorded: { events } }: BranchView): void {
    if (this.course !== events) this.post({ type: 'course', events });
    this.course = events;
  }

  private look(shown: BranchView, at: SeekTarget): void {
    const { line } = shown;
    const stepUs = at.kind === 'previousStep' ? this.story.previousStepUs(shown) : null;
    shown.lookAt(stepUs ?? resolveSeekTarget(at, shown.seekUs ?? line.world.nowUs, shown.recorded.events));
    if (shown.seekUs === null) this.course = null;
    else this.publishEventHistory(shown);
    this.panels?.resetSamples();
    this.show(shown);
    const { checkpoints } = line;
    const retained = {
      checkpointCount: checkpoints.kept.length,
      bytes: estimateCheckpointBytes(checkpoints),
      longestGapUs: longestGapUs(checkpoints),
    };
    const world = shown.world();
    this.post({
      type: 'looked',
      atUs: world.nowUs,
      atHead: shown.seekUs === null,
      headUs: line.world.nowUs,
      lastActionUs: line.world.commands.findLast(({ command }) => !READ_ONLY_COMMANDS.has(command.type))?.atUs ?? null,
      hash: traceHash(world),
      kept: retained,
    });
  }
}

function resolveSeekTarget(at: SeekTarget, nowUs: InstantUs, events: readonly EventView[]): InstantUs {
  switch (at.kind) {
    case 'moment':
      return at.atUs;
    case 'edge':
      return Infinity;
    case 'previousStep':
      return resolveSeekTarget({ kind: 'previousEvent', of: ANY_EVENT }, nowUs, events);
    case 'previousEvent': {
      const event = events.findLast((one) => one.atUs + 1 < nowUs && isStop(one) && matchesFilter(one, at.of));
      return event === undefined ? 0 : event.atUs + 1;
    }
    case 'nextEvent': {
      const event = events.find((one) => one.atUs + 1 > nowUs && isStop(one) && matchesFilter(one, at.of));
      return event === undefined ? Infinity : event.atUs + 1;
    }
  }
}
