import type { InstantUs } from '../../engine/kernel/units.ts';
import type { FlowView, FlowWatch } from './flow-view.ts';
import { FlowProjector, flowFromUs } from './project-flow.ts';
import { FlowRecording, type RunAgain, type SentMessage } from './recording.ts';
import { GRAIN } from './stretches.ts';
import { openMessage, type OpenedMessage } from './bytes/open-message.ts';
import type { WhyStep } from '../why/why-view.ts';

/** How far back a message is looked for that nobody has in sight any more. */
const SEARCH_US = 8_000_000;
/** Sentences beside an opened message; whoever wants the whole way asks Why? of it. */
const MOST_CAUSES = 3;
/** A recording that has grown to so many times what is shown begins anew. */
const MOST_SPANS = 4;

/** Shows an open message flow in the history Worker, and opens messages. While nobody looks it has nothing and does nothing. */
export class FlowDesk {
  private watch: FlowWatch | null = null;
  private projector: FlowProjector | null = null;
  /** The stretch in which a message was looked for last. */
  private searched: FlowRecording | null = null;
  /** What led to the message that was opened last: that does not change, and takes a while to find out. */
  private because: { readonly id: number; readonly steps: readonly WhyStep[] } | null = null;
  /** What the view that was told last depends on. */
  private told = '';

  look(watch: FlowWatch | null): void {
    this.watch = watch;
    this.told = '';
    if (watch === null) this.projector = null;
  }

  /** Another line of commands: what was written down is of no use. */
  forget(): void {
    this.because = null;
    this.projector = null;
    this.searched = null;
    this.told = '';
  }

  /** The flow up to the moment that is shown; null when nobody looks, or when it would look as it does. */
  show(again: RunAgain, nowUs: InstantUs): FlowView | null {
    const { watch } = this;
    if (watch === null) return null;
    const untilUs = Math.min(watch.untilUs ?? nowUs, nowUs);
    const recording = this.recorded(again, { fromUs: flowFromUs(watch, untilUs), untilUs });
    if (this.projector === null || this.projector.recording !== recording || this.projector.focus !== watch.focus)
      this.projector = new FlowProjector(recording, watch.focus);
    const isOfPast = recording.untilUs > untilUs;
    const shown = `${recording.version} ${isOfPast ? untilUs : Math.floor(untilUs / (watch.screenUs * GRAIN))}`;
    if (shown === this.told) return null;
    this.told = shown;
    return this.projector.project(watch, untilUs);
  }

  /** A message that was sent before this moment, wherever the reader found it; null when that is too long ago. */
  find(
    again: RunAgain,
    id: number,
    nowUs: InstantUs,
  ): { readonly sent: SentMessage; readonly recording: FlowRecording } | null {
    for (const recording of [this.projector?.recording, this.searched]) {
      if (recording === undefined || recording === null || recording.find(id) === null) continue;
      recording.extend(nowUs);
      const sent = recording.find(id);
      if (sent !== null && sent.sentUs < nowUs) return { sent, recording };
    }
    this.searched = new FlowRecording(again, Math.max(0, nowUs - SEARCH_US));
    this.searched.extend(nowUs);
    const found = this.searched.find(id);
    return found === null ? null : { sent: found, recording: this.searched };
  }

  /** The same with all that can be known of it. */
  open(
    again: RunAgain,
    id: number,
    { nowUs, because }: { readonly nowUs: InstantUs; readonly because: (sent: SentMessage) => readonly WhyStep[] },
  ): OpenedMessage | null {
    const found = this.find(again, id, nowUs);
    if (found === null) return null;
    if (this.because?.id !== id) this.because = { id, steps: because(found.sent).slice(0, MOST_CAUSES) };
    return openMessage(found.recording.world, found.sent, this.because.steps, nowUs);
  }

  private recorded(
    again: RunAgain,
    { fromUs, untilUs }: { readonly fromUs: InstantUs; readonly untilUs: InstantUs },
  ): FlowRecording {
    const known = this.projector?.recording;
    const spanUs = untilUs - fromUs;
    const isOfUse =
      known !== undefined &&
      known.fromUs <= fromUs &&
      known.untilUs >= fromUs &&
      untilUs - known.fromUs <= MOST_SPANS * spanUs;
    const recording = isOfUse ? known : new FlowRecording(again, fromUs);
    recording.extend(untilUs);
    return recording;
  }
}
