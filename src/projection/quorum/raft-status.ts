import { isCut } from '../lookup.ts';
import type { View } from '../view.ts';
import type { RaftNodeView, RaftView } from './raft-view.ts';

/** Returns whether a standby follows a leader that is down, paused, cut off from it or no longer leads. */
export function cannotFetch({ quorum, links }: View, { role, host, leaderId }: RaftNodeView): boolean {
  const leader = quorum.servers.find(({ serverId }) => serverId === leaderId);
  if (role !== 'Follower' || leader === undefined) return false;
  return leader.role !== 'leading' || leader.process === 'paused' || isCut(links, host, leader.host);
}

/** Returns whether a controller runs and follows the leader, which it can reach. */
export function isFetching(view: View, { nodes, leaderId }: RaftView, node: RaftNodeView): boolean {
  const isPaused = view.quorum.servers.some(({ host, process }) => host === node.host && process === 'paused');
  const epoch = nodes.find(({ id }) => id === leaderId)?.epoch;
  return node.role === 'Follower' && node.epoch === epoch && !isPaused && !cannotFetch(view, node);
}
