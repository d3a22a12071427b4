import type { Claim } from '../../engine/world/claim.ts';
import { bilingual, type Bilingual } from './bilingual.ts';
import { claimInEnglish } from './describe-claim-en.ts';
import { claimInKorean } from './describe-claim-ko.ts';
import { listOf } from './values.ts';

/** Describes a claim about a KRaft cluster's control plane. Returns null for a claim that reads the same in both modes. */
export function describeQuorumClaim(claim: Claim): Bilingual | null {
  const at = (en: string, ko: string): Bilingual =>
    bilingual(`At ${Math.round(claim.atMs) / 1000} s, ${en}.`, `${Math.round(claim.atMs) / 1000}초에 ${ko}.`);
  switch (claim.type) {
    case 'controller':
    case 'activeControllers':
      // A KRaft controller need not be a broker.
      return bilingual(
        claimInEnglish(claim).replaceAll('broker', 'node'),
        claimInKorean(claim).replaceAll('브로커', '노드'),
      );
    case 'liveBrokers':
      return at(
        `the unfenced brokers are ${listOf(claim.brokerIds)}`,
        `펜싱되지 않은 브로커는 ${listOf(claim.brokerIds)}입니다`,
      );
    case 'zooKeeperQuorum':
      if (claim.leader !== undefined)
        return at(
          `node ${claim.leader} is the leader of the controller quorum`,
          `컨트롤러 쿼럼의 리더는 노드 ${claim.leader}입니다`,
        );
      return claim.holds
        ? at('the controllers have a quorum', '컨트롤러에 쿼럼이 있습니다')
        : at('the controllers have no quorum', '컨트롤러에 쿼럼이 없습니다');
    default:
      return null;
  }
}
