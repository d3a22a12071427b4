import type { InstantUs, PartitionId, Uuid } from '../../../kernel/units.ts';

/**
 * `group.protocol=consumer` (KIP-848; ConsumerMembershipManager, ConsumerHeartbeatRequestManager): there is no leader among the members and no moment when all have to
 * stop. Each says in heartbeats what it has and hears what it shall have; the member epoch is its generation.
 */
export interface NextGeneration {
  /** What it was told that it shall have, until it has come to that. */
  readonly target: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[] | null;
  /**
   * What the next heartbeat says besides who it is: its partitions when they are others now, everything when it joins or the last one, or the answer to it, may not
   * have arrived. The coordinator repeats what it shall have only to whoever says everything.
   */
  readonly tells: 'nothing' | 'owned' | 'all';
  readonly isAsking: boolean;
  readonly nextUs: InstantUs;
  readonly failures: number;
}

export const NEXT_GENERATION: NextGeneration = { target: null, tells: 'all', isAsking: false, nextUs: 0, failures: 0 };
