import { reachesQuorum } from '../../../projection/diagnosis/reachability.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import type { BrokerView, View } from '../../../projection/view.ts';

/**
 * The state of a broker's session with the control plane. A `silent` broker still has one, but its heartbeats do not
 * arrive. `none` means that it has no session for another reason than expiry, such as a graceful shutdown.
 */
export type SessionStatus = 'healthy' | 'silent' | 'expired' | 'starting' | 'none';

export function sessionStatusOf(view: View, broker: BrokerView): SessionStatus {
  const { process } = broker;
  const isSilent = isDown(broker) || process === 'paused' || (view.links.length > 0 && !reachesQuorum(view, broker));
  const hasOwnSession = broker.session === 'connected' || broker.registration?.isOfStartingProcess === true;
  if (view.metadata.liveBrokers.includes(broker.brokerId))
    // A restarted broker cannot renew the session of its previous process.
    return isSilent || (process === 'starting' && !hasOwnSession) ? 'silent' : 'healthy';
  if (process === 'starting') return 'starting';
  const hasRun = process !== 'off' || broker.processSinceUs > 0;
  return isSilent && hasRun && process !== 'stopped' && view.metadata.known ? 'expired' : 'none';
}

export function isSessionHealthy(view: View, broker: BrokerView): boolean {
  return sessionStatusOf(view, broker) === 'healthy';
}
