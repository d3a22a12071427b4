import type { Dictionary } from './en.ts';
import { type QuorumView, canVote, voterCountOf, hasQuorum, type QuorumServerView } from '../../projection/view.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';

export interface QuorumStatus {
  readonly short: string;
  /** The status with the number of failures that the quorum tolerates. */
  readonly long: string;
  readonly spare: number;
  readonly color: string;
}

export function quorumStatusOf(
  { stage, controlPlane }: Dictionary,
  quorum: QuorumView,
  mode: ClusterMode,
): QuorumStatus {
  const { inQuorumCount, servers } = quorum;
  const voterCount = voterCountOf(quorum);
  if (!hasQuorum(quorum)) {
    const running = servers.filter((server) => server.process === 'running' && canVote(server));
    const isElecting = mode === 'kraft' && inQuorumCount === 0 && running.length > voterCount / 2;
    // "0/3" would suggest that servers without a quorum are down.
    const text = isElecting ? controlPlane.electing : stage.noQuorum;
    return { short: text, long: text, spare: 0, color: 'var(--out)' };
  }
  const spare = inQuorumCount - Math.floor(voterCount / 2) - 1;
  return {
    short: `${inQuorumCount}/${voterCount}`,
    long: stage.quorum(inQuorumCount, voterCount, spare),
    spare,
    color: spare === 0 && voterCount > 1 ? 'var(--dirty)' : 'var(--isr)',
  };
}

/** Returns the role of a running ZooKeeper server or controller. */
export function serverRoleText(
  { modes, controlPlane }: Dictionary,
  server: QuorumServerView,
  mode: ClusterMode,
): string {
  const { role } = server;
  return !canVote(server) && role !== 'leading' && role !== 'none' ? controlPlane.observer : modes[mode].roles[role];
}
