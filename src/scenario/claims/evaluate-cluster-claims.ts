import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, ClusterClaim } from '../../engine/world/claim.ts';
import { quorumLeader } from '../../projection/world-queries.ts';
import { withParticle } from '../../projection/narration/particles.ts';
import type { View } from '../../projection/view.ts';
import { bilingual, untranslated } from './bilingual.ts';
import type { ClaimContext } from './claim-context.ts';
import type { ClaimResult } from './claim-result.ts';
import { listOf } from './values.ts';

/** Evaluates claims about the controller, broker registrations, the ensemble and machines. */
export function evaluateClusterClaim(claim: ClusterClaim, { view }: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'controller':
      return evaluateController(claim, view);
    case 'activeControllers': {
      const active = activeControllersOf(view);
      const holds = active.length === claim.count && (claim.brokerId === undefined || active.includes(claim.brokerId));
      return { holds, found: untranslated(`ActiveControllerCount ${active.length} (${listOf(active)})`) };
    }
    case 'liveBrokers':
      return {
        holds: view.metadata.known && view.metadata.liveBrokers.join() === claim.brokerIds.join(),
        found: untranslated(
          `${view.run.mode === 'kraft' ? 'unfenced' : '/brokers/ids'}: ${listOf(view.metadata.liveBrokers)}`,
        ),
      };
    case 'zooKeeperQuorum': {
      const leader = quorumLeader(view.quorum);
      const host = view.quorum.servers.find(({ serverId }) => serverId === leader)?.host;
      const holds = (leader !== null) === claim.holds && (claim.leader === undefined || claim.leader === leader);
      return {
        holds,
        found:
          host === undefined
            ? bilingual('no quorum', '쿼럼 없음')
            : bilingual(`a quorum with ${host} as its leader`, `${withParticle(host, '(이)가')} 쿼럼의 리더입니다`),
      };
    }
    case 'process': {
      const found = processOf(view, claim.machine);
      return {
        holds: found === claim.is,
        found: found === null ? bilingual('there is no such machine', '그런 머신이 없습니다') : untranslated(found),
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
  const who =
    controller === null
      ? bilingual('no controller', '컨트롤러 없음')
      : bilingual(`controller ${controller}`, `컨트롤러 ${controller}`);
  return {
    holds,
    found: bilingual(`${who.en}, controller epoch ${controllerEpoch}`, `${who.ko}, 컨트롤러 에포크 ${controllerEpoch}`),
  };
}

function processOf(view: View, host: string): string | null {
  const machines = [...view.quorum.servers, ...view.brokers, ...view.producers, ...view.consumers, ...view.admins];
  return machines.find((one) => one.host === host)?.process ?? null;
}
