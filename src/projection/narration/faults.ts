import type { DisplayEvent, EventView } from '../view.ts';

const FAULTS: ReadonlySet<DisplayEvent['type']> = new Set([
  'ProcessKilled',
  'ProcessStopping',
  'ProcessPaused',
  'PoweredOff',
  'SiteReloaded',
  'MachineRetired',
  'LinkCut',
  'LinksCut',
  'LinkChanged',
  'DiskFilled',
  'DiskBroken',
  'DiskSlowed',
  'PageCorrupted',
]);

const REPAIRS: ReadonlySet<DisplayEvent['type']> = new Set([
  'ProcessStarting',
  'ProcessResumed',
  'LinkHealed',
  'LinksHealed',
  'DiskFreed',
  'DiskHealed',
]);

/** Returns whether the event is a fault that the user or the scenario's script injected. */
export function isFault({ event }: Pick<EventView, 'event'>): boolean {
  return FAULTS.has(event.type);
}

/** Returns whether the event is the direct result of a command, as opposed to the cluster's reaction. */
export function isIntervention(entry: Pick<EventView, 'event'>): boolean {
  return isFault(entry) || REPAIRS.has(entry.event.type) || entry.event.type === 'CommandRefused';
}
