import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';

/**
 * Why nothing was heard from a machine at an instant: the event that ended, stopped or cut it off, and that nobody had undone by then. Null when it ran
 * and could be reached. `peers`: only cables to these count; without it, any.
 */
export function silencedBy(
  told: readonly TraceRecord[],
  host: HostName,
  atUs: InstantUs,
  peers?: readonly (HostName | null)[],
): TraceRecord | null {
  let gone: TraceRecord | null = null;
  const cuts = new Map<string, TraceRecord>();
  const counts = (peer: HostName): boolean => peers?.includes(peer) ?? true;
  for (const record of told) {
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
      case 'ProcessKilled':
      case 'ProcessPaused':
      case 'PoweredOff':
        gone = record;
        break;
      case 'ProcessExited':
        // One that was told to stop does just that.
        if (gone?.event.type !== 'ProcessStopping') gone = record;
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

/** What ended or stopped a machine, whatever its cables do. */
export function downBy(told: readonly TraceRecord[], host: HostName, atUs: InstantUs): TraceRecord | null {
  return silencedBy(told, host, atUs, []);
}
