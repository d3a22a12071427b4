import type { World } from '../../engine/world/world-state.ts';
import { isCut } from '../lookup.ts';
import type { LinkView, QuorumServerView, QuorumView } from '../view.ts';
import { processOf } from './process-view.ts';

/** Returns the ZooKeeper servers. A server is in the quorum while it follows a running leader that it can reach. */
export function ensembleOf(world: World, links: readonly LinkView[]): QuorumView {
  const servers: QuorumServerView[] = [];
  const followerIds = new Map<string, readonly number[]>();
  for (const runner of world.runners) {
    const { host, process: program } = runner.environment.spec;
    if (program.kind !== 'zooKeeper') continue;
    const process = runner.state.process.state;
    const state = process?.kind === 'zooKeeper' ? process.state : null;
    if (state?.leading?.stage === 'broadcast')
      followerIds.set(
        host,
        state.leading.learners.flatMap(({ id, upToDate }) => (upToDate ? id : [])),
      );
    servers.push({
      host,
      serverId: program.config.myid,
      process: processOf(runner),
      role: state === null ? 'none' : state.phase,
      epoch: state?.currentEpoch ?? 0,
      logPosition: state?.tree.lastZxid ?? 0,
      ...(state === null ? {} : { votedFor: state.election.vote.leader }),
    });
  }
  const running = servers.filter(({ process }) => process === 'running');
  const sizes = running.map((leader) => {
    const ids = followerIds.get(leader.host);
    const reachable = running.filter(
      ({ host, epoch, role }) => role === 'following' && epoch === leader.epoch && !isCut(links, host, leader.host),
    );
    return ids === undefined ? 0 : 1 + reachable.filter(({ serverId }) => ids.includes(serverId)).length;
  });
  return { servers, inQuorumCount: Math.max(0, ...sizes) };
}
