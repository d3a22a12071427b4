import type { Claim } from '../../engine/world/claim.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { describeQuorumClaim } from './describe-quorum-claim.ts';
import { bilingual, type Bilingual } from './bilingual.ts';
import { claimInEnglish } from './describe-claim-en.ts';
import { claimInKorean } from './describe-claim-ko.ts';

/** Describes a claim in one sentence per language. */
export function describeClaim(claim: Claim, mode: ClusterMode = 'zookeeper'): Bilingual {
  const inKRaft = mode === 'kraft' ? describeQuorumClaim(claim) : null;
  if (inKRaft !== null) return inKRaft;
  return bilingual(claimInEnglish(claim), claimInKorean(claim));
}
