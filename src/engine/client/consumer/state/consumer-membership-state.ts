import type { InstantUs, PartitionId, Uuid } from '../../../kernel/units.ts';

/**
 * The member state for `group.protocol=consumer` (KIP-848; ConsumerMembershipManager, ConsumerHeartbeatRequestManager).
 * There is no group leader and no group-wide pause. Heartbeats carry the owned partitions and the target, and the
 * member epoch serves as the generation.
 */
export interface ConsumerMembership {
  /** The target assignment, until it has been reconciled. */
  readonly target: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionId[] }[] | null;
  /**
   * The optional fields of the next heartbeat: the owned partitions after a change, or all fields when joining or after
   * a possibly lost heartbeat. The coordinator repeats the assignment only in response to a full heartbeat.
   */
  readonly reportedFields: 'nothing' | 'owned' | 'all';
  readonly isHeartbeatInFlight: boolean;
  readonly nextUs: InstantUs;
  readonly failures: number;
}

export const NEW_CONSUMER_MEMBERSHIP: ConsumerMembership = {
  target: null,
  reportedFields: 'all',
  isHeartbeatInFlight: false,
  nextUs: 0,
  failures: 0,
};
