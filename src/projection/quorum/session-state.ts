import { reachesQuorum } from '../diagnosis/reachability.ts';
import type { BrokerView, View } from '../view.ts';
import type { BrokerSessionView } from './ensemble-view.ts';

/**
 * The state of the session that owns a broker's znode, or last owned it. A `silent` session gets no pings. `none` means
 * that the broker has closed its session or has never had one.
 */
export type SessionState = 'healthy' | 'silent' | 'expired' | 'starting' | 'none';

export function sessionStateOf(view: View, broker: BrokerView, { ownsZnode }: BrokerSessionView): SessionState {
  const { brokerId, process } = broker;
  if (view.metadata.liveBrokers.includes(brokerId))
    return ownsZnode && process !== 'paused' && reachesQuorum(view, broker) ? 'healthy' : 'silent';
  if (process === 'starting') return 'starting';
  const closed = view.events.findLast(
    ({ event }) => event.type === 'ZooKeeperSessionClosed' && event.ephemerals.includes(`/brokers/ids/${brokerId}`),
  )?.event;
  return closed?.type === 'ZooKeeperSessionClosed' && closed.expired ? 'expired' : 'none';
}
