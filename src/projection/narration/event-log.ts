import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import type { DisplayEvent, ElectionEvent, EventView } from '../view.ts';
import type { ZoneChanged } from '../zones-view.ts';

/** A leaderless period shorter than this is too brief for the user to read about. */
const BRIEF_LEADERLESS_US = 5_000_000;

/** Returns the event list with a trace record added. Simultaneous events from one user action are merged into one. */
export function appendToEventLog(
  events: readonly EventView[],
  record: TraceRecord,
  commands: readonly IssuedCommand[],
): readonly EventView[] {
  const { atUs } = record.id;
  const id = (events.at(-1)?.id ?? -1) + 1;
  const zones = zoneEventsOf(record, commands);
  if (zones.length > 0)
    return events.some(
      ({ atUs: thenUs, event }) =>
        thenUs === atUs && 'rack' in event && 'action' in event && event.action === zones[0]?.action,
    )
      ? events
      : [...events, ...zones.map((event, i) => ({ id: id + i, atUs, host: record.host, event }))];
  const cables = mergedLinkEvent(record, commands);
  if (cables !== null)
    return events.some(
      (entry) => entry.event.type === cables.event.type && entry.atUs === atUs && entry.host === cables.host,
    )
      ? events
      : [...events, { id, atUs, ...cables }];
  if (!isReloadEvent(record, commands))
    return [...events, { id, atUs, host: record.host, event: withContext(events, record, commands) }];
  const lostBytes = record.event.type === 'PoweredOff' ? record.event.lostBytes : 0;
  const at = events.findLastIndex((entry) => entry.event.type === 'SiteReloaded' && entry.atUs === atUs);
  const before = events[at]?.event;
  if (before?.type !== 'SiteReloaded')
    return [...events, { id, atUs, host: record.host, event: { type: 'SiteReloaded', lostBytes } }];
  return lostBytes === 0
    ? events
    : events.map((entry, i) =>
        i === at ? { ...entry, event: { ...before, lostBytes: before.lostBytes + lostBytes } } : entry,
      );
}

/** Adds what a sentence needs from earlier events or from the command. */
function withContext(
  events: readonly EventView[],
  record: TraceRecord,
  commands: readonly IssuedCommand[],
): DisplayEvent {
  const { id, host, event } = record;
  if (event.type === 'LeaderElected') return withRemovalEpoch(events, event, id.atUs);
  if (event.type === 'ProcessExited' && isStoppedWhileStarting(events, record, commands))
    return { ...event, isByCommand: true };
  if (event.type !== 'LinkChanged') return event;
  const ends = [host, event.to];
  const command = commands
    .flatMap((issued) => (issued.atUs === id.atUs && issued.command.type === 'slowLink' ? [issued.command] : []))
    .findLast(({ from, to }) => ends.includes(from) && ends.includes(to));
  const isOnlyLatency =
    command !== undefined && (command.jitterMs ?? command.lossPercent ?? command.bytesPerSecond) === undefined;
  return isOnlyLatency ? { ...event, latencyMs: command.latencyMs } : event;
}

/**
 * Adds the epoch of a recent leader removal to an election, so that no epoch seems to be skipped. A new controller
 * removes a failed leader before it elects (KafkaController.onControllerFailover).
 */
function withRemovalEpoch(events: readonly EventView[], elected: ElectionEvent, atUs: number): ElectionEvent {
  const { topic, partition } = elected;
  const found = events.findLast(
    ({ atUs: thenUs, event }) =>
      thenUs < atUs - BRIEF_LEADERLESS_US ||
      (event.type === 'LeaderElected' && event.topic === topic && event.partition === partition),
  );
  if (found?.event.type !== 'LeaderElected' || found.atUs < atUs - BRIEF_LEADERLESS_US || found.event.leader >= 0)
    return elected;
  return { ...elected, removalEpoch: found.event.leaderEpoch };
}

const ZONE_ACTIONS: Readonly<Record<string, ZoneChanged['action']>> = {
  PoweredOff: 'powerOff',
  PoweredOn: 'start',
  ProcessStarting: 'start',
  LinkCut: 'isolate',
  LinkHealed: 'reconnect',
};

/** Returns the merged events if `record` is a direct effect of `zone` commands. */
function zoneEventsOf({ id, event }: TraceRecord, commands: readonly IssuedCommand[]): readonly ZoneChanged[] {
  const action = ZONE_ACTIONS[event.type];
  if (action === undefined) return [];
  const type = action === 'powerOff' || action === 'isolate' ? 'ZoneFailed' : 'ZoneRestored';
  return commands.flatMap(({ atUs, command }) =>
    atUs === id.atUs && command.type === 'zone' && command.action === action ? [{ ...command, type }] : [],
  );
}

function isStoppedWhileStarting(
  events: readonly EventView[],
  { id, host }: TraceRecord,
  commands: readonly IssuedCommand[],
): boolean {
  return (
    commands.some(
      ({ atUs, command }) => atUs === id.atUs && command.type === 'stopProcess' && command.machine === host,
    ) &&
    !events.some((entry) => entry.atUs === id.atUs && entry.host === host && entry.event.type === 'ProcessStopping')
  );
}

function isReloadEvent(record: TraceRecord, commands: readonly IssuedCommand[]): boolean {
  const { type } = record.event;
  if (type !== 'PoweredOff' && type !== 'PoweredOn' && type !== 'ProcessStarting') return false;
  return commands.some((issued) => issued.command.type === 'siteReload' && issued.atUs === record.id.atUs);
}

/** Returns the merged event if `record` is one of several links of a machine that were cut or healed together. */
function mergedLinkEvent(
  { id, host, event }: TraceRecord,
  commands: readonly IssuedCommand[],
): Pick<EventView, 'host' | 'event'> | null {
  if (event.type !== 'LinkCut' && event.type !== 'LinkHealed') return null;
  const type = event.type === 'LinkCut' ? 'cutLink' : 'healLink';
  for (const centre of [host, event.to]) {
    const peers: string[] = [];
    for (let i = commands.length - 1; i >= 0; i--) {
      const issued = commands[i];
      if (issued === undefined || issued.atUs < id.atUs) break;
      if (issued.atUs === id.atUs && issued.command.type === type && issued.command.from === centre)
        peers.unshift(issued.command.to);
    }
    if (peers.length > 1)
      return { host: centre, event: { type: event.type === 'LinkCut' ? 'LinksCut' : 'LinksHealed', peers } };
  }
  return null;
}
