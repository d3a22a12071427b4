import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { DisplayEvent, EventView, PartitionKey, View } from '../view.ts';
import type { PartitionProcessingView, RepeatedRange, SkippedRange } from '../processing-view.ts';

/** Records of one partition that a group repeated or skipped for one reason. */
export type Incident = { readonly key: PartitionKey } & (
  | ({ readonly outcome: 'repeated' } & RepeatedRange)
  | ({ readonly outcome: 'skipped' } & SkippedRange)
);

export function incidentsOf({ key, repeated, skipped }: PartitionProcessingView): readonly Incident[] {
  return [
    ...repeated.map((range): Incident => ({ outcome: 'repeated', key, ...range })),
    ...skipped.map((range): Incident => ({ outcome: 'skipped', key, ...range })),
  ];
}

const INTERRUPTIONS: ReadonlySet<DisplayEvent['type']> = new Set([
  'ProcessKilled',
  'PoweredOff',
  'ProcessPaused',
  'ProcessStopping',
]);

/** Returns the member whose unfinished work led to an incident, or null if the position was moved on purpose. */
export function interruptedClient({ outcome, cause, client, previousClient }: Incident): HostName | null {
  if (cause === 'zombie') return client;
  return cause === 'committedOffset' || (cause === 'autoOffsetReset' && outcome === 'repeated') ? previousClient : null;
}

/** Returns the events between the time at which the interrupted member took the partition and the incident. */
export function eventsBefore(incident: Incident, { events }: Pick<View, 'events'>): readonly EventView[] {
  const client = interruptedClient(incident);
  if (client === null) return [];
  const untilUs: InstantUs = incident.cause === 'zombie' ? incident.atUs : incident.resumedUs;
  const end = events.findLastIndex(({ atUs }) => atUs < untilUs) + 1;
  const taken = events.findLastIndex(
    ({ host, event }, i) =>
      i < end &&
      host === client &&
      event.type === 'PositionReset' &&
      `${event.topic}-${event.partition}` === incident.key,
  );
  return events.slice(taken + 1, end);
}

/** Returns the fault that interrupted the member, if there was one. A pause counts only if the process did not end. */
export function interruptionOf(incident: Incident, view: Pick<View, 'events'>): EventView | undefined {
  const faults = eventsBefore(incident, view).filter(
    ({ host, event }) => host === interruptedClient(incident) && INTERRUPTIONS.has(event.type),
  );
  return faults.find(({ event }) => event.type !== 'ProcessPaused') ?? faults.at(-1);
}

export interface OffsetReset {
  readonly groupId: string;
  readonly key: PartitionKey;
  readonly offset: Offset;
}

/** Returns the reset of a consumer group's offset that an event reports, or null. */
export function offsetResetIn(event: DisplayEvent): OffsetReset | null {
  if (event.type !== 'CommandDone' || event.result.kind !== 'offsetReset') return null;
  const { groupId, topic, partition, offset } = event.result;
  return { groupId, key: `${topic}-${partition}`, offset };
}
