import { assert } from '../../engine/kernel/assert.ts';
import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { ClassifiedPart, MessagePart } from './message-part.ts';
import { isDrawnWhenLost, messageOf, MessageTracker, type TrackedMessage } from './message-tracker.ts';
import { RecordFollower } from './record-follower.ts';
import { ACTION_US, SAMPLE_PERIOD_US, type StoryFrame } from './story-frame.ts';
import type { StoryLog } from './story-log.ts';
import type { StepDetector } from './story-rules.ts';
import type { CarriedRecords, FollowedRecord, StoryStep } from './story-view.ts';

/** More labels than this cannot be read at once. */
const MAX_MOVING_LABELS = 4;
const EVICT_EVERY = 50;

/** Reads a log in order and derives the story of one frame. Reading on gives the same result as starting again. */
export class StoryBuilder {
  readonly frame: StoryFrame;
  readonly log: StoryLog;
  readonly steps: StoryStep[] = [];
  readonly tracker = new MessageTracker();
  readonly changes: StepDetector;
  follower: RecordFollower | null;
  untilUs: InstantUs;
  private readonly codecs: Codecs;
  /** No new sample record is followed before this time. */
  private nextSampleUs: InstantUs = 0;

  constructor(world: World, log: StoryLog, frame: StoryFrame) {
    this.frame = frame;
    this.log = log;
    this.codecs = world.codecs;
    this.untilUs = frame.startUs;
    this.changes = log.rules.newDetector(log.watch, frame, world);
    this.follower = frame.sent === null ? null : RecordFollower.ofCommand(frame.sent, log.records);
  }

  get record(): FollowedRecord | null {
    return this.follower?.view ?? null;
  }

  readUntil(untilUs: InstantUs): void {
    assert(untilUs >= this.untilUs, 'a story to be read forwards');
    for (const [i, entry] of this.log.between(this.untilUs, untilUs).entries()) {
      if (entry.kind === 'message') this.takeMessage(entry.described);
      else if (entry.kind === 'trace') this.takeEvent(entry.record);
      else if (entry.kind === 'close') this.addLosses(this.tracker.takeClose(entry.packet, entry.atUs));
      if (i % EVICT_EVERY === 0) this.tracker.evictFinished(entry.atUs);
    }
    this.untilUs = untilUs;
  }

  private takeEvent(record: TraceRecord): void {
    const { id, host, event } = record;
    const { changes, follower } = this;
    this.addLosses(this.tracker.takeEvent(record));
    const isOfRecord = follower?.isStep(record) === true;
    if (isOfRecord || changes.isDecision(record)) this.addStep({ kind: 'decision', atUs: id.atUs, host, event });
    if (isOfRecord) follower.takeStep(record);
    changes.takeEvent(record);
  }

  private takeMessage(described: DescribedPacket): void {
    const { packet, client, sentUs } = described;
    const { tracker } = this;
    const isDeliverable = tracker.isDeliverable(packet);
    for (const [part, request] of tracker.partsOf(described)) {
      if (part.content.kind === 'produce') this.followSample(described, part);
      const change = this.changes.takeMessage(described, part, request);
      const involvement = this.follower?.takeMessage(described, part) ?? 'none';
      const isStep = change.prominence === 'labelled' || involvement !== 'none';
      const tracked = tracker.add(described, isStep ? this.labelled(described, change.part) : change, request);
      if (tracked.prominence !== 'labelled') continue;
      this.addStep({ kind: 'message', atUs: sentUs, message: messageOf(tracked) });
      if (part.content.kind === 'fetched' && part.content.records !== null && isDeliverable)
        this.changes.expectFetch?.(client, part.key);
    }
    if (!isDeliverable) this.addLosses(tracker.lose(sentUs, (other) => other === packet));
  }

  /** Returns a part with the record that its label names, or as a dot if there is no room for a label. */
  private labelled(described: DescribedPacket, part: MessagePart): ClassifiedPart {
    const { content } = part;
    if (this.tracker.movingLabelCount(described.sentUs) >= MAX_MOVING_LABELS) return { part, prominence: 'quiet' };
    if ((content.kind !== 'produce' && content.kind !== 'fetched') || content.records === null)
      return { part, prominence: 'labelled' };
    const shown = this.follower?.carriedBy(described, part) ?? this.firstRecord(part, content.records);
    return {
      part: { ...part, content: { ...content, records: { ...content.records, shown } } },
      prominence: 'labelled',
    };
  }

  /** Follows one sample in each period while no action has a story, and the record that an injected fault waits for. */
  private followSample(described: DescribedPacket, part: MessagePart): void {
    const { sent, cause } = this.frame;
    const { sentUs } = described;
    const isAwaitedByFault = cause?.type === 'injectFault' && sentUs >= cause.atUs;
    const isCalm = sent === null && (cause === null || sentUs >= cause.atUs + ACTION_US);
    const isDue = isAwaitedByFault ? this.nextSampleUs < Infinity : sentUs >= this.nextSampleUs;
    if (!isDue || !(isAwaitedByFault || (this.log.watch.followsSamples && isCalm))) return;
    this.nextSampleUs = isAwaitedByFault ? Infinity : sentUs - (sentUs % SAMPLE_PERIOD_US) + SAMPLE_PERIOD_US;
    this.follower = RecordFollower.ofSample(described, part, { history: this.log.records, codecs: this.codecs });
    if (cause === null) this.steps.length = 0;
  }

  private firstRecord({ batches = [] }: MessagePart, { firstOffset }: CarriedRecords): CarriedRecords['shown'] {
    const records = batches[0] === undefined ? [] : recordsInBatch(batches[0], this.codecs);
    const record = records.find(({ offset }) => firstOffset === null || offset >= firstOffset);
    if (record === undefined) return null;
    const { offset, key, value, control } = record;
    return { offset: firstOffset === null ? null : offset, key, value, control, isFollowed: false, isMine: false };
  }

  private addLosses(messages: readonly TrackedMessage[]): void {
    for (const lost of messages.filter(isDrawnWhenLost)) {
      assert(lost.status.name === 'lost', 'a lost message to have the time of its loss');
      this.addStep({ kind: 'message', atUs: lost.status.atUs, message: messageOf(lost, 'lost') });
    }
  }

  private addStep(step: StoryStep): void {
    const { cause, sent } = this.frame;
    if (step.atUs >= (sent?.atUs ?? cause?.atUs ?? 0)) this.steps.push(step);
  }
}
