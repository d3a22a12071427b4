import type { InstantUs } from '../../engine/kernel/units.ts';
import type { FlowView, FlowWatch } from './flow-view.ts';
import { FlowProjector, flowFromUs } from './project-flow.ts';
import { FlowRecording, type RunReplayer, type SentMessage } from './recording.ts';
import { GRAIN } from './time-ranges.ts';
import { openMessage, type OpenedMessage } from './open-message.ts';
import type { WhyStep } from '../why/why-view.ts';

/** How far back to search for a message that is not in the current recording. */
const SEARCH_US = 8_000_000;
/** The limit on causes in the message inspector. "Why?" shows the full chain. */
const MAX_CAUSES = 3;
/** The recording is discarded once it covers more than this multiple of the visible time range. */
const MAX_RECORDING_FACTOR = 4;

/**
 * Serves the message flow diagram and the message inspector in the history Worker. It does no work while both are
 * closed.
 */
export class FlowService {
  private watch: FlowWatch | null = null;
  private projector: FlowProjector | null = null;
  /** The recording made for the last message lookup. */
  private searched: FlowRecording | null = null;
  /** The causes of the last inspected message. They are cached because they are slow to compute and never change. */
  private because: { readonly id: number; readonly steps: readonly WhyStep[] } | null = null;
  /** Identifies the inputs of the last view returned, so that an unchanged view is skipped. */
  private lastSent = '';

  look(watch: FlowWatch | null): void {
    this.watch = watch;
    this.lastSent = '';
    if (watch === null) this.projector = null;
  }

  /** Discards all recordings. Call this when the branch changes. */
  forget(): void {
    this.because = null;
    this.projector = null;
    this.searched = null;
    this.lastSent = '';
  }

  /** Returns the flow up to `nowUs`, or null if the panel is closed or the view is unchanged. */
  show(again: RunReplayer, nowUs: InstantUs): FlowView | null {
    const { watch } = this;
    if (watch === null) return null;
    const startUs = again.startUs();
    const untilUs = Math.max(startUs, Math.min(watch.untilUs ?? nowUs, nowUs));
    const recording = this.recorded(again, { fromUs: Math.max(startUs, flowFromUs(watch, untilUs)), untilUs });
    if (this.projector === null || this.projector.recording !== recording || this.projector.focus !== watch.focus)
      this.projector = new FlowProjector(recording, watch.focus);
    const isOfPast = recording.untilUs > untilUs;
    const shown = `${recording.version} ${isOfPast ? untilUs : Math.floor(untilUs / (watch.screenUs * GRAIN))}`;
    if (shown === this.lastSent) return null;
    this.lastSent = shown;
    return this.projector.project(watch, untilUs, startUs);
  }

  /** Finds a message sent before `nowUs`, even if it is not in the diagram. Returns null if it is too old. */
  find(
    again: RunReplayer,
    id: number,
    nowUs: InstantUs,
  ): { readonly sent: SentMessage; readonly recording: FlowRecording } | null {
    for (const recording of [this.projector?.recording, this.searched]) {
      if (recording === undefined || recording === null || recording.find(id) === null) continue;
      if (recording.untilUs >= again.startUs()) recording.extend(nowUs);
      const sent = recording.find(id);
      if (sent !== null && sent.sentUs < nowUs) return { sent, recording };
    }
    this.searched = new FlowRecording(again, Math.max(again.startUs(), nowUs - SEARCH_US));
    this.searched.extend(nowUs);
    const found = this.searched.find(id);
    return found === null ? null : { sent: found, recording: this.searched };
  }

  /** Finds a message and returns its details for the inspector. */
  open(
    again: RunReplayer,
    id: number,
    { nowUs, because }: { readonly nowUs: InstantUs; readonly because: (sent: SentMessage) => readonly WhyStep[] },
  ): OpenedMessage | null {
    const found = this.find(again, id, nowUs);
    if (found === null) return null;
    if (this.because?.id !== id) this.because = { id, steps: because(found.sent).slice(0, MAX_CAUSES) };
    return openMessage(found.recording.world, found.sent, this.because.steps, nowUs);
  }

  private recorded(
    again: RunReplayer,
    { fromUs, untilUs }: { readonly fromUs: InstantUs; readonly untilUs: InstantUs },
  ): FlowRecording {
    const known = this.projector?.recording;
    const spanUs = untilUs - fromUs;
    const isOfUse =
      known !== undefined &&
      known.fromUs <= fromUs &&
      known.untilUs >= fromUs &&
      untilUs - known.fromUs <= MAX_RECORDING_FACTOR * spanUs;
    const recording = isOfUse ? known : new FlowRecording(again, fromUs);
    recording.extend(untilUs);
    return recording;
  }
}
