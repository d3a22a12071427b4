import { isSlow } from '../configs/link-speed.ts';
import { isDown, isServing } from '../leading-replica.ts';
import { brokerById, isCut } from '../lookup.ts';
import { canVote, hasQuorum, voterCountOf, type BrokerView, type QuorumServerView, type View } from '../view.ts';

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
  return possibleControllers(view).every(({ host }) => !isCut(view.links, broker.host, host));
}

/** Returns whether a broker's requests to the current or next controller take a delayed link. */
export function reachesControllerSlowly(view: View, { host: from }: BrokerView): boolean {
  const controllers = view.run.mode === 'kraft' ? [quorumLeader(view)] : possibleControllers(view);
  return controllers.some((one) => one !== undefined && isSlow(view, { from, to: one.host }));
}

/** Returns the controller of a ZooKeeper cluster, or else the brokers that may become it. */
function possibleControllers(view: View): readonly BrokerView[] {
  const canControl = (broker: BrokerView): boolean =>
    !isDown(broker) && broker.process !== 'paused' && reachesQuorum(view, broker);
  const current = brokerById(view, view.metadata.controller);
  return current?.isController === true && canControl(current) ? [current] : view.brokers.filter(canControl);
}

/** Returns whether the quorum's leader reaches a majority only over delayed links. */
export function commitsSlowly(view: View, leader: QuorumServerView): boolean {
  const prompt = view.quorum.servers.filter(
    (server) => canVote(server) && isServing(server.process) && !isSlow(view, { from: leader.host, to: server.host }),
  );
  return 2 * prompt.length <= voterCountOf(view.quorum);
}

/** Returns whether a controller's writes to ZooKeeper are delayed both on their way and in their commit, so that they can time out. */
export function isControllerDelayed(view: View): boolean {
  const leader = quorumLeader(view);
  if (view.run.mode === 'kraft' || leader === undefined || !commitsSlowly(view, leader)) return false;
  const servers = view.quorum.servers.filter(({ process }) => isServing(process));
  return possibleControllers(view).some(({ host: from }) =>
    servers.every(({ host: to }) => isSlow(view, { from, to })),
  );
}
