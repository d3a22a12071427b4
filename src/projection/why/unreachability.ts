import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';

/**
 * Returns the event that made a machine unreachable at a given time (a stop, pause, power loss or cut link that is
 * still in effect), or null if it was reachable. If `peers` is given, only links to those hosts count.
 */
export function unreachabilityCause(
  entry: readonly TraceRecord[],
  host: HostName,
  atUs: InstantUs,
  peers?: readonly (HostName | null)[],
): TraceRecord | null {
  let gone: TraceRecord | null = null;
  const cuts = new Map<string, TraceRecord>();
  const counts = (peer: HostName): boolean => peers?.includes(peer) ?? true;
  for (const record of entry) {
    const { event } = record;
    if (record.id.atUs > atUs) break;
    if (
      event.type === 'LinkCut' &&
      ((record.host === host && counts(event.to)) || (event.to === host && counts(record.host)))
    )
      cuts.set(`${record.host} ${event.to}`, record);
    else if (event.type === 'LinkHealed') cuts.delete(`${record.host} ${event.to}`);
    if (record.host !== host) continue;
    switch (event.type) {
      case 'ProcessStopping':
      case 'ClientStartFailed':
      case 'ProcessKilled':
      case 'ProcessPaused':
      case 'PoweredOff':
        gone = record;
        break;
      case 'ProcessExited':
        // For a graceful shutdown, keep the SIGTERM as the cause, and for a failed start its exception.
        if (gone?.event.type !== 'ProcessStopping' && gone?.event.type !== 'ClientStartFailed') gone = record;
        break;
      case 'ProcessStarting':
      case 'ProcessResumed':
        gone = null;
        break;
      default:
    }
  }
  return gone ?? cuts.values().next().value ?? null;
}

/** Returns the event that stopped or paused a machine, ignoring its network links. */
export function downtimeCause(entry: readonly TraceRecord[], host: HostName, atUs: InstantUs): TraceRecord | null {
  return unreachabilityCause(entry, host, atUs, []);
}
