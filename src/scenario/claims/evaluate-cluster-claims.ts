import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, ClusterClaim } from '../../engine/world/claim.ts';
import { quorumLeader } from '../../projection/world-queries.ts';
import type { View } from '../../projection/view.ts';
import type { ClaimContext } from './claim-context.ts';
import { type ClaimResult, finding } from './claim-result.ts';
import { listOf } from './values.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';

/** Evaluates claims about the controller, broker registrations, the ensemble and machines. */
export function evaluateClusterClaim(claim: ClusterClaim, { view }: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'controller':
      return evaluateController(claim, view);
    case 'activeControllers': {
      const active = activeControllersOf(view);
      const holds = active.length === claim.count && (claim.brokerId === undefined || active.includes(claim.brokerId));
      return { holds, found: inOneLanguage(`ActiveControllerCount ${active.length} (${listOf(active)})`) };
    }
    case 'liveBrokers':
      return {
        holds: view.metadata.known && view.metadata.liveBrokers.join() === claim.brokerIds.join(),
        found: inOneLanguage(
          `${view.run.mode === 'kraft' ? 'unfenced' : '/brokers/ids'}: ${listOf(view.metadata.liveBrokers)}`,
        ),
      };
    case 'zooKeeperQuorum': {
      const leader = quorumLeader(view.quorum);
      const host = view.quorum.servers.find(({ serverId }) => serverId === leader)?.host;
      const holds = (leader !== null) === claim.holds && (claim.leader === undefined || claim.leader === leader);
      return {
        holds,
        found: host === undefined ? finding((words) => words.noQuorum) : finding((words) => words.quorum(host)),
      };
    }
    case 'process': {
      const found = processOf(view, claim.machine);
      return {
        holds: found === claim.is,
        found: found === null ? finding((words) => words.noMachine) : inOneLanguage(found),
      };
    }
    default:
      return unreachable(claim);
  }
}

/** Returns the ids of the nodes that act as the controller, including any that does not know of its successor. */
function activeControllersOf({ run, brokers, quorum }: View): readonly number[] {
  return run.mode === 'kraft'
    ? quorum.servers.filter(({ role }) => role === 'leading').map(({ serverId }) => serverId)
    : brokers.filter(({ isController }) => isController).map(({ brokerId }) => brokerId);
}

function evaluateController(claim: ClaimOf<'controller'>, { metadata }: View): ClaimResult {
  const { controller, controllerEpoch } = metadata;
  const holds =
    metadata.known &&
    (claim.brokerId === undefined || (controller ?? -1) === claim.brokerId) &&
    (claim.epoch === undefined || controllerEpoch === claim.epoch) &&
    (claim.epochAtLeast === undefined || controllerEpoch >= claim.epochAtLeast);
  return { holds, found: finding((words) => words.controller(controller, controllerEpoch)) };
}

function processOf(view: View, host: string): string | null {
  const machines = [...view.quorum.servers, ...view.brokers, ...view.producers, ...view.consumers, ...view.admins];
  return machines.find((one) => one.host === host)?.process ?? null;
}
