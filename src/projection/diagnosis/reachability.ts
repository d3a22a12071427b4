import { isDown, isServing } from '../leading-replica.ts';
import { brokerById, isCut } from '../lookup.ts';
import { hasQuorum, type BrokerView, type QuorumServerView, type View } from '../view.ts';

/** Returns the leader of the quorum, or undefined if there is no quorum. */
export function quorumLeader({ quorum }: View): QuorumServerView | undefined {
  const leaders = quorum.servers.filter(({ role }) => role === 'leading');
  return hasQuorum(quorum) ? leaders.toSorted((a, b) => b.epoch - a.epoch)[0] : undefined;
}

/** Returns whether a broker's links let it keep its ZooKeeper session, or send heartbeats to the KRaft controller. */
export function reachesQuorum(view: View, { host }: BrokerView): boolean {
  const leader = quorumLeader(view);
  const isLinked = (server: QuorumServerView): boolean => !isCut(view.links, host, server.host);
  if (leader === undefined) return view.quorum.servers.some(isLinked);
  if (view.run.mode === 'kraft') return isLinked(leader);
  return view.quorum.servers.some(
    (server) => isServing(server.process) && isLinked(server) && !isCut(view.links, server.host, leader.host),
  );
}

/** Returns whether a broker's links let it stay registered and exchange requests with the current or next controller. */
export function reachesController(view: View, broker: BrokerView): boolean {
  if (view.links.length === 0) return true;
  if (!reachesQuorum(view, broker)) return false;
  if (view.run.mode === 'kraft') return true;
  const canControl = (other: BrokerView): boolean =>
    !isDown(other) && other.process !== 'paused' && reachesQuorum(view, other);
  const current = brokerById(view, view.metadata.controller);
  const controllers =
    current?.isController === true && canControl(current) ? [current] : view.brokers.filter(canControl);
  return controllers.every(({ host }) => !isCut(view.links, broker.host, host));
}
