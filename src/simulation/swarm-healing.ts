import { type ScheduleHost, nowMs } from './fault-schedule.ts';
import { type Progress, livenessFailures } from './liveness.ts';
import type { Command } from '../engine/world/command.ts';
import { issueCommand } from '../engine/world/world.ts';
import { healMembers, staleStaticLeader, formerCoordinator } from './members.ts';
import { healProducers, stuckProducer } from './producers.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import {
  stuckDeletion,
  electionsAfterReplacedDisk,
  unregisteredBroker,
  electionsWithoutCandidate,
  overlookedReassignments,
} from './operator.ts';
import { repairsOf } from './swarm-faults.ts';
import { stopFencedProcessors } from './processors.ts';
import { endBulkLoad, unfinishedBulkLoad } from './bulk-load.ts';
import { undrainedQueues } from './bounded-queues.ts';
import { exempt } from '../engine/invariants/exemptions.ts';

const STEP_MS = 3000;
/** A cluster that has made no progress for this long gets the operator's help, in the cases where Kafka needs it. */
const STALLED_MS = 75_000;
/** A stopped static member stays in its group for this long. */
const MEMBER_SESSION_MS = 60_000;
const MAX_HEALING_MS = 420_000;

/**
 * Repairs whatever the faults left behind, ends the load, and plays until the cluster works again. Returns the liveness failures if it
 * does not. It gives up as soon as an invariant is violated.
 */
export function heal(host: ScheduleHost, progress: Progress): readonly string[] {
  const { player } = host;
  const { world } = player;
  // A disk that was slow may still have a long queue.
  const drainedMs = Math.max(nowMs(world), ...world.runners.map(({ state }) => state.disk.deviceFreeUs / 1000));
  const deadlineMs = drainedMs + MAX_HEALING_MS;
  let repairedMs = nowMs(world);
  const issue = (commands: readonly Command[]): void => {
    for (const command of commands) if (issueCommand(world, command).ok) repairedMs = nowMs(world);
  };
  for (;;) {
    issue([...repairsOf(world), ...healMembers(world), ...healProducers(world), ...stopFencedProcessors(world)]);
    issue(endBulkLoad(world));
    host.advance(nowMs(world) + STEP_MS);
    if (violationsOf(player.checker).length > 0) return [];
    const failures = [
      ...livenessFailures(player, progress, repairedMs * 1000),
      ...unfinishedBulkLoad(world),
      ...undrainedQueues(world, repairedMs * 1000),
    ];
    const { checkerState } = player.checker;
    if (failures.length > 0 && exempt(checkerState, { 'lost-metadata': checkerState.metadataDamage.isLost })) return [];
    if (failures.length === 0 || nowMs(world) > deadlineMs) return failures;
    if (nowMs(world) < repairedMs + STALLED_MS) continue;
    const staticLeader = staleStaticLeader(world);
    const machine =
      unregisteredBroker(world, progress.lastOwners) ??
      stuckDeletion(world) ??
      formerCoordinator(world) ??
      stuckProducer(world) ??
      staticLeader;
    const requests = [
      ...electionsWithoutCandidate(world),
      ...electionsAfterReplacedDisk(world),
      ...overlookedReassignments(world),
    ];
    exempt(checkerState, { 'operator-needed': machine !== null || requests.length > 0 });
    issue(requests);
    if (machine !== null) issue([{ type: 'stopProcess', machine }]);
    if (machine !== null && machine === staticLeader) host.advance(nowMs(world) + MEMBER_SESSION_MS);
  }
}
