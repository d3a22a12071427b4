import { FAULT_WEIGHT, markerOf, type Marker } from '../../projection/narration/markers.ts';
import type { EventView, DisplayEvent } from '../../projection/view.ts';
import { xAtTime, type Span } from './span.ts';
import type { Servers } from '../../engine/metadata/hosts.ts';
import { isFault } from '../../projection/event-classes.ts';
import type { Language } from '../../engine/kernel/language.ts';

/** The width of the largest marker. Closer markers are merged. */
export const MERGE_PIXELS = 16;
/** A shorter timeline has no space for two names on one marker. */
const MIN_WIDTH_FOR_TWO_NAMES = 400;
const MAX_TOOLTIP_EVENTS = 8;

type TimelineEvent = Pick<EventView, 'id' | 'atUs' | 'event' | 'host'>;

export interface MarkedEvent {
  readonly event: TimelineEvent;
  readonly marker: Marker;
}

/** A marker for a group of nearby events, placed at the most important one. */
export interface PlacedMarker extends MarkedEvent {
  readonly x: number;
  readonly label: string;
  /** The last few events of the group. */
  readonly tooltipEvents: readonly MarkedEvent[];
}

/**
 * Merges events into markers that do not overlap. All faults in a marker are named or counted, because they jointly
 * cause what follows.
 */
export function mergeMarkers(
  servers: Servers,
  events: readonly TimelineEvent[],
  language: Language,
  span: Span,
): PlacedMarker[] {
  const groups: { head: MarkedEvent; x: number; readonly all: MarkedEvent[] }[] = [];
  for (const event of events) {
    if (event.atUs < span.window.fromUs || event.atUs > span.window.toUs) continue;
    const marker = markerOf(servers, language, event);
    if (marker === null) continue;
    const next = { event, marker };
    const x = xAtTime(span, event.atUs);
    const last = groups.at(-1);
    if (last === undefined || x - last.x >= MERGE_PIXELS) groups.push({ head: next, x, all: [next] });
    else {
      last.all.push(next);
      if (marker.weight > last.head.marker.weight) [last.head, last.x] = [next, x];
    }
  }
  const maxNames = span.x1 - span.x0 < MIN_WIDTH_FOR_TWO_NAMES ? 1 : 2;
  return groups.map(({ head, x, all }) => ({
    ...head,
    x,
    label: labelOf(head.marker, all, maxNames),
    tooltipEvents: all.slice(-MAX_TOOLTIP_EVENTS),
  }));
}

function labelOf({ label, weight }: Marker, all: readonly MarkedEvent[], maxNames: number): string {
  if (weight !== FAULT_WEIGHT) return label;
  const names = new Map<string, string>();
  for (const { event, marker } of all) {
    // Both directions of a link count as one cut.
    const key = event.event.type === 'LinkCut' ? [event.host, event.event.to].sort().join() : marker.label;
    if (marker.weight === weight && !names.has(key)) names.set(key, marker.label);
  }
  return names.size > maxNames ? `${label} (+${names.size - 1})` : [...names.values()].join(', ');
}

const SETUP_EVENTS: ReadonlySet<DisplayEvent['type']> = new Set([
  'ZooKeeperLeaderEstablished',
  'ControllerElected',
  'ControllerActivated',
  'BrokerUnfenced',
  'TopicCreated',
]);

/** Returns the events that the timeline marks. It omits internal topics, and the cluster's setup before the first fault. */
export function eventsForSimple(events: readonly EventView[]): readonly EventView[] {
  const firstFaultId = events.find(isFault)?.id ?? Infinity;
  const formedGroups = new Set<string>();
  const isFormingGroup = (event: DisplayEvent): boolean => {
    if (event.type === 'GroupAssigned') formedGroups.add(event.groupId);
    return (
      (event.type === 'GroupRebalanceStarted' || event.type === 'GroupMemberAdded') && !formedGroups.has(event.groupId)
    );
  };
  return events.filter(
    ({ id, event }) =>
      !(id < firstFaultId && (isFormingGroup(event) || SETUP_EVENTS.has(event.type))) &&
      !('topic' in event && event.topic.startsWith('__')),
  );
}

/** Keeps the brokers' faults, the steps of one client, and the failures of the others. */
export function eventsForNetwork(events: readonly EventView[], servers: Servers, client: string): readonly EventView[] {
  return events.filter((one) =>
    one.event.type === 'ConnectionStep'
      ? one.host === client || one.event.outcome !== 'ok'
      : isFault(one) && servers.some(({ host }) => host === one.host),
  );
}
