import type { HostName, InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { TraceRecord, Topology } from '../../engine/machine/contract.ts';
import { kindBetween } from '../messages.ts';
import type { MessageKind, PartitionKey } from '../view.ts';
import {
  ENSEMBLE,
  type DeliveryStatus,
  type FlowGroup,
  type FlowMarker,
  type FlowMessage,
  type TimeRange,
  type FlowView,
  type FlowWait,
  type FlowWatch,
  type CollapsedCount,
} from './flow-view.ts';
import { partitionOf } from './markers.ts';
import type { FlowRecording, SentMessage } from './recording.ts';
import { summarizeMessage, type ClassifiedMessage } from './message-summary.ts';
import { splitTimeRanges, type Span } from './time-ranges.ts';
import { rolesOf } from '../../engine/machine/runner.ts';

/** More messages than a screen can show. Any beyond this limit are only counted. */
export const MAX_MESSAGES = 260;
/** Messages with a lower weight do not keep a time range expanded. */
const MIN_TRAFFIC_WEIGHT = 4;
/**
 * How far back events are searched, per screen. Two screens cover the session timeout of a failed broker in both timing
 * profiles.
 */
const EVENTS_US = 10_000_000;

/** Returns the time at which a recording must start to cover the displayed range. */
export function flowFromUs(
  { screenUs, screens }: Pick<FlowWatch, 'screenUs' | 'screens'>,
  nowUs: InstantUs,
): InstantUs {
  const stepUs = Math.max(EVENTS_US / 2, 4 * screenUs);
  // Round down, so that the diagram moves in steps instead of on every frame.
  return Math.max(0, Math.floor((nowUs - screens * Math.max(EVENTS_US, 2 * screenUs)) / stepUs) * stepUs);
}

interface ShownMessage {
  readonly sent: SentMessage;
  readonly classified: ClassifiedMessage;
  readonly from: string;
  readonly to: string;
}

/** Projects a recording into a `FlowView` for the given panel settings. */
export class FlowProjector {
  readonly recording: FlowRecording;
  readonly focus: PartitionKey | null;
  private readonly classifiedMessages = new Map<SentMessage, ClassifiedMessage | null>();

  constructor(recording: FlowRecording, focus: PartitionKey | null) {
    this.recording = recording;
    this.focus = focus;
  }

  /** Returns the flow up to `nowUs`. The run's history begins at `startUs`. */
  project(watch: FlowWatch, nowUs: InstantUs, startUs: InstantUs = 0): FlowView {
    const fromUs = Math.max(this.recording.fromUs, flowFromUs(watch, nowUs));
    const all = this.shown(watch, fromUs, nowUs);
    const drawn = all.filter(({ classified }) => watch.groups.includes(classified.group));
    const marks = this.marks(watch, fromUs, nowUs);
    const { screenUs, screens, unfolded } = watch;
    const spans = splitTimeRanges({
      events: marks.map((mark) => mark.atUs),
      traffic: drawn
        .filter(({ classified }) => classified.weight >= MIN_TRAFFIC_WEIGHT)
        .map(({ sent }) => spanOf(sent, screenUs, nowUs)),
      fromUs,
      nowUs,
      screenUs,
      screens,
      unfolded,
    });
    const open = spans.filter(({ isOpen }) => isOpen);
    const inSight = drawn.filter(({ sent }) =>
      open.some((span) => isWithin(span, sent.sentUs) || isWithin(span, arrivalOf(sent))),
    );
    const messages = mostImportant(inSight).map((shown) => this.message(shown, nowUs));
    return {
      focus: this.focus,
      ranges: spans.map((span): TimeRange => ({
        fromUs: span.fromUs,
        toUs: span.toUs,
        folded: span.isOpen ? null : countsOf(all, span),
      })),
      messages,
      unseenCount: inSight.length - messages.length,
      leaderships:
        this.focus === null
          ? []
          : this.recording.leaderships
              .of(this.focus, nowUs)
              .filter(({ host, toUs }) => !watch.hidden.includes(host) && (toUs ?? nowUs) > fromUs),
      waits: this.waits(drawn, open, nowUs),
      marks,
      downtimes: this.recording.downtimes
        .filter((one) => one.fromUs < nowUs && one.toUs > fromUs)
        .map(({ host, ...one }) => ({ host, fromUs: one.fromUs, toUs: one.toUs < nowUs ? one.toUs : null })),
      hasEarlier: fromUs > startUs,
    };
  }

  /** Returns the messages that concern the focused partition and pass between two visible columns. */
  private shown(watch: FlowWatch, fromUs: InstantUs, nowUs: InstantUs): readonly ShownMessage[] {
    const shown: ShownMessage[] = [];
    const { hosts } = this.recording.world.topology;
    for (const sent of this.recording.sent) {
      if (sent.sentUs >= nowUs || (arrivalOf(sent) < fromUs && sent.sentUs < fromUs)) continue;
      const [from, to] = [this.columnOf(sent.from, watch), this.columnOf(sent.to, watch)];
      if (from === null || to === null || from === to) continue;
      if (watch.involving?.some((host) => host === hosts[sent.from] || host === hosts[sent.to]) === false) continue;
      const classified = this.sayingOf(sent);
      if (classified !== null) shown.push({ sent, classified, from, to });
    }
    return shown;
  }

  private sayingOf(sent: SentMessage): ClassifiedMessage | null {
    const known = this.classifiedMessages.get(sent);
    if (known !== undefined) return known;
    const classified = summarizeMessage(this.recording, sent, this.focus);
    this.classifiedMessages.set(sent, classified);
    return classified;
  }

  private columnOf(rank: MachineRank, watch: FlowWatch): string | null {
    const host = this.recording.world.topology.hosts[rank] ?? '';
    return columnOfHost(host, isControlPlaneOnly(this.recording.world.topology, rank), watch);
  }

  private message({ sent, classified, from, to }: ShownMessage, nowUs: InstantUs): FlowMessage {
    const deliveryStatus = deliveryStatusOf(sent, nowUs);
    return {
      id: sent.id,
      kind: this.kindOf(sent, classified),
      from,
      to,
      sentUs: sent.sentUs,
      arrivesUs: deliveryStatus === 'held' ? sent.sentUs : arrivalOf(sent),
      deliveryStatus,
      summary: classified.summary,
      weight: deliveryStatus === 'lost' || deliveryStatus === 'held' ? classified.weight + 2 : classified.weight,
    };
  }

  private kindOf(sent: SentMessage, { summary, group }: ClassifiedMessage): MessageKind {
    if (summary.type === 'records') return 'data';
    if (group !== 'pulse') return group;
    if (sent.message.kind !== 'request' && sent.message.kind !== 'response') return 'zk';
    return kindBetween(this.recording.world, sent);
  }

  private waits(drawn: readonly ShownMessage[], open: readonly Span[], nowUs: InstantUs): readonly FlowWait[] {
    const waits: FlowWait[] = [];
    for (const { sent, classified, to } of drawn) {
      const wait = waitOf(this.recording, sent, nowUs);
      if (wait === null || !open.some((span) => wait.fromUs < span.toUs && (wait.toUs ?? nowUs) > span.fromUs))
        continue;
      waits.push({ id: sent.id, host: to, kind: this.kindOf(sent, classified), ...wait });
    }
    return waits;
  }

  private marks(watch: FlowWatch, fromUs: InstantUs, nowUs: InstantUs): readonly FlowMarker[] {
    const { topology } = this.recording.world;
    return this.recording.marks.flatMap((record): FlowMarker[] => {
      const { id, host, event } = record;
      if (id.atUs < fromUs || id.atUs >= nowUs || !isAboutFocus(record, this.focus)) return [];
      const column = columnOfHost(host, isControlPlaneOnly(topology, id.machine), watch);
      return column === null
        ? []
        : [
            {
              // One step can report several events of a type, such as the unfencing of two brokers.
              key: `${id.atUs} ${id.machine} ${id.step} ${JSON.stringify(event)}`,
              column,
              atUs: id.atUs,
              event,
              host,
            },
          ];
    });
  }
}

function isControlPlaneOnly(topology: Topology, rank: MachineRank): boolean {
  return rolesOf(topology, rank).every((role) => role === 'zookeeper' || role === 'controller');
}

function columnOfHost(host: HostName, isServer: boolean, { hidden, separatesServers }: FlowWatch): string | null {
  const column = isServer && !separatesServers ? ENSEMBLE : host;
  return hidden.includes(column) ? null : column;
}

function isAboutFocus({ event }: TraceRecord, focus: PartitionKey | null): boolean {
  const about = partitionOf(event);
  return focus === null || about === null || about === focus;
}

/** Returns the arrival time, or the send time for a message held by a cut link. */
function arrivalOf({ sentUs, arrivesUs }: SentMessage): InstantUs {
  return arrivesUs === Infinity ? sentUs : arrivesUs;
}

/** Returns the delivery status of a message as of `nowUs`. */
export function deliveryStatusOf({ heldUntilUs, lostUs, arrivesUs }: SentMessage, nowUs: InstantUs): DeliveryStatus {
  if (lostUs !== null && lostUs < nowUs) return 'lost';
  if (heldUntilUs !== null && heldUntilUs >= nowUs) return 'held';
  return arrivesUs < nowUs ? 'taken' : 'underWay';
}

/** Returns the range that a message keeps expanded: its time in flight, capped at one screen. */
function spanOf(sent: SentMessage, screenUs: number, nowUs: InstantUs): Span {
  return { fromUs: sent.sentUs, toUs: Math.min(arrivalOf(sent), sent.sentUs + screenUs, nowUs) };
}

function isWithin({ fromUs, toUs }: Span, atUs: InstantUs): boolean {
  return atUs >= fromUs && atUs <= toUs;
}

/** Requests that can wait in a purgatory (DelayedProduce, DelayedFetch, DelayedJoin and others). */
const PURGATORY_APIS: ReadonlySet<string> = new Set([
  'Produce',
  'Fetch',
  'ShareFetch',
  'JoinGroup',
  'DeleteRecords',
  'CreateTopics',
  'CreatePartitions',
  'DeleteTopics',
  'ElectLeaders',
]);

/** Returns a request's interval in the purgatory, or null if the broker responded in the step that received it. */
function waitOf(
  recording: FlowRecording,
  sent: SentMessage,
  nowUs: InstantUs,
): { readonly fromUs: InstantUs; readonly toUs: InstantUs | null } | null {
  const { message, takenStep, answer, arrivesUs, to } = sent;
  if (message.kind !== 'request' || !PURGATORY_APIS.has(message.api) || takenStep === null || arrivesUs >= nowUs)
    return null;
  if (message.api === 'Produce' && message.body.acks === 0) return null;
  if (answer !== null) {
    if (answer.sentStep === takenStep) return null;
    return { fromUs: arrivesUs, toUs: answer.sentUs < nowUs ? answer.sentUs : null };
  }
  const host = recording.world.topology.hosts[to];
  const end = recording.downtimes.find((one) => one.host === host && one.fromUs >= arrivesUs && one.fromUs < nowUs);
  return { fromUs: arrivesUs, toUs: end?.fromUs ?? null };
}

/** Returns up to `MAX_MESSAGES` messages with the highest weights, in chronological order. */
function mostImportant(shown: readonly ShownMessage[]): readonly ShownMessage[] {
  const inTime = (a: ShownMessage, b: ShownMessage): number => a.sent.sentUs - b.sent.sentUs || a.sent.id - b.sent.id;
  if (shown.length <= MAX_MESSAGES) return shown.slice().sort(inTime);
  const byWeight = shown.slice().sort((a, b) => b.classified.weight - a.classified.weight || inTime(b, a));
  return byWeight.slice(0, MAX_MESSAGES).sort(inTime);
}

/** Counts the messages of a collapsed range by category. */
function countsOf(shown: readonly ShownMessage[], { fromUs, toUs }: Span): readonly CollapsedCount[] {
  const counts = new Map<FlowGroup | 'lost', number>();
  const add = (what: FlowGroup | 'lost'): void => void counts.set(what, (counts.get(what) ?? 0) + 1);
  for (const { sent, classified } of shown) {
    if (sent.sentUs < fromUs || sent.sentUs >= toUs) continue;
    add(classified.group);
    if (sent.lostUs !== null && sent.lostUs < toUs) add('lost');
  }
  return [...counts]
    .map(([what, count]) => ({ what, count }))
    .sort((a, b) => Number(a.what === 'lost') - Number(b.what === 'lost') || b.count - a.count);
}
