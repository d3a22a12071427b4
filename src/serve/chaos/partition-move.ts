import type { InstantUs } from '../../engine/kernel/units.ts';
import { leaveGroupRequest } from '../../engine/protocol/generated/leave-group-request.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { ServedRun } from '../run/served-run.ts';
import type { GroupFault } from './applied-fault.ts';
import { CoordinatorClient, type Steps } from './coordinator-client.ts';
import { extraMemberFor, type ExtraMember } from './extra-member.ts';
import { ownersOf, snapshotGroup, type GroupSnapshot } from './group-snapshot.ts';

const POLL_INTERVAL_US = 100_000;
/** The extra member keeps its partitions only briefly, because their records are not read in that time. */
const HOLD_US = 500_000;
/** This allows for two rounds of a cooperative rebalance with the default heartbeat interval, and for slow members. */
const REBALANCE_TIMEOUT_US = 15_000_000;

/**
 * Takes partitions from the members of a stable consumer group, as a deployment that scales out and in again would.
 * An extra member joins, receives its share and leaves. If the assignor gives it nothing, as a sticky one does when no
 * member has two partitions, a member is evicted as if its session had expired. That member then joins again by itself.
 */
export class PartitionMove {
  readonly fault: GroupFault;
  /** The time for taking partitions is limited, but their return can wait for a member that was killed. */
  phase: 'taking' | 'returning' = 'taking';
  private readonly run: ServedRun;
  private readonly client: CoordinatorClient;
  private readonly ownersBefore: ReadonlyMap<string, string>;
  private readonly unsubscribe: () => void;
  /** Null if the group cannot have an extra member, or once it has left. */
  private member: ExtraMember | null;
  private evictedMemberId: string | null = null;
  /** The ids of the members for which LeaveGroup was sent. */
  private readonly removedIds = new Set<string>();
  private isCancelled = false;

  constructor(served: { readonly run: ServedRun; readonly gateway: Gateway }, before: GroupSnapshot) {
    const { groupId } = before.group;
    this.run = served.run;
    this.client = new CoordinatorClient(served, groupId);
    this.ownersBefore = ownersOf(before);
    this.member = extraMemberFor(before.group, this.client);
    this.fault = {
      type: 'group',
      kind: 'movePartitions',
      groupId,
      fromUs: this.run.world.nowUs,
      untilUs: null,
      hasAddedMember: false,
      evictedClientId: null,
      movedPartitions: new Set(),
    };
    const steps = this.play();
    this.unsubscribe = this.run.subscribe({ advanced: () => void steps.next() });
    this.run.wake();
  }

  /** Makes the extra member leave as soon as it can. */
  cancel(): void {
    this.isCancelled = true;
  }

  private *play(): Steps {
    const { fault } = this;
    const hasMoved = (): boolean => fault.movedPartitions.size > 0;
    if (this.member !== null)
      yield* this.pollUntil(REBALANCE_TIMEOUT_US, (now) => hasMoved() || this.member === null || this.isSettled(now));
    if (!hasMoved() && (yield* this.evictOwner())) yield* this.pollUntil(REBALANCE_TIMEOUT_US, hasMoved);
    yield* this.pollUntil(HOLD_US, () => this.member === null);
    this.phase = 'returning';
    yield* this.removeExtraMember();
    yield* this.awaitStableGroup();
    this.client.close();
    this.unsubscribe();
    fault.untilUs = this.run.world.nowUs;
  }

  /** Keeps the extra member in the group and notes the moved partitions, until a condition holds or the time is up. */
  private *pollUntil(timeoutUs: number, isDone: (now: GroupSnapshot) => boolean): Steps {
    const { world } = this.run;
    const deadlineUs = world.nowUs + timeoutUs;
    const isOver = (): boolean => this.isCancelled || world.nowUs >= deadlineUs;
    while (!isOver()) {
      if (this.member !== null && !(yield* this.member.poll(isOver))) yield* this.removeExtraMember();
      const now = yield* this.observeGroup();
      if (now !== null && !this.isCancelled) {
        this.noteChanges(now);
        if (isDone(now)) return;
      }
      yield* this.sleepUntil(world.nowUs + POLL_INTERVAL_US);
    }
  }

  private *awaitStableGroup(): Steps {
    for (;;) {
      const now = yield* this.observeGroup();
      if (now !== null && (now.isStable || now.members.length === 0)) return;
      yield* this.sleepUntil(this.run.world.nowUs + POLL_INTERVAL_US);
    }
  }

  /**
   * Returns the group's state, or null if it is unknown. A classic group stores a removal only with its next assignment,
   * so a new coordinator can load a removed member and wait a whole session for it. Such a member is removed again.
   */
  private *observeGroup(): Steps<GroupSnapshot | null> {
    const now = snapshotGroup(this.run.world, this.fault.groupId);
    // A member of the consumer protocol rejoins with its old id, and its removal is stored at once.
    if (now === null || now.group.consumer !== null) return now;
    const reloaded = now.members.find(({ memberId }) => this.removedIds.has(memberId));
    if (reloaded === undefined) return now;
    yield* this.removeMember(reloaded.memberId);
    return null;
  }

  private noteChanges(now: GroupSnapshot): void {
    const memberIds = new Set(now.members.map(({ memberId }) => memberId));
    this.fault.hasAddedMember ||= this.member !== null && memberIds.has(this.member.memberId);
    const owners = ownersOf(now);
    for (const [partition, ownerBefore] of this.ownersBefore) {
      // The partitions of a member that has left by itself were not taken from it.
      const wasTaken = memberIds.has(ownerBefore) || ownerBefore === this.evictedMemberId;
      const hasNewOwner = owners.has(partition) && owners.get(partition) !== ownerBefore;
      if (wasTaken && hasNewOwner) this.fault.movedPartitions.add(partition);
    }
  }

  /** Returns whether the rebalance is over. Between the two rounds of a cooperative one, a partition has no owner. */
  private isSettled(now: GroupSnapshot): boolean {
    return now.isStable && ownersOf(now).size >= this.ownersBefore.size;
  }

  /** Evicts a member that owns partitions, if the group is stable, and returns whether it did. */
  private *evictOwner(): Steps<boolean> {
    const now = snapshotGroup(this.run.world, this.fault.groupId);
    if (now === null || !now.isStable || this.isCancelled) return false;
    const ownerIds = new Set(this.ownersBefore.values());
    const owners = now.members.filter(({ memberId }) => ownerIds.has(memberId));
    // The leader of a classic group comes last, because the extra member might succeed it and would then have to leave.
    const owner = owners.find(({ memberId }) => memberId !== now.group.leaderId) ?? owners[0];
    if (owner === undefined) return false;
    this.evictedMemberId = owner.memberId;
    this.fault.evictedClientId = owner.clientId;
    yield* this.removeMember(owner.memberId);
    return true;
  }

  private *removeExtraMember(): Steps {
    const { member } = this;
    this.member = null;
    if (member !== null && member.memberId !== '') yield* this.removeMember(member.memberId);
  }

  /** Sends LeaveGroup until a coordinator has handled it. Otherwise the member's partitions would await its session's end. */
  private *removeMember(memberId: string): Steps {
    this.removedIds.add(memberId);
    const members = [{ memberId, groupInstanceId: null, reason: null }];
    const request = leaveGroupRequest({ groupId: this.fault.groupId, members });
    while ((yield* this.client.request('LeaveGroup', request))?.errorCode !== 0)
      yield* this.sleepUntil(this.run.world.nowUs + POLL_INTERVAL_US);
  }

  private *sleepUntil(atUs: InstantUs): Steps {
    while (this.run.world.nowUs < atUs) yield;
  }
}
