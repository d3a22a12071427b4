import { isCut } from '../lookup.ts';
import type { View } from '../view.ts';
import type { RaftNodeView } from './raft-view.ts';

/** Returns whether a standby follows a leader that is down, paused, cut off from it or no longer leads. */
export function cannotFetch({ quorum, links }: View, { role, host, leaderId }: RaftNodeView): boolean {
  const leader = quorum.servers.find(({ serverId }) => serverId === leaderId);
  if (role !== 'Follower' || leader === undefined) return false;
  return leader.role !== 'leading' || leader.process === 'paused' || isCut(links, host, leader.host);
}
