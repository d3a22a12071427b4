import type { Claim } from '../../engine/world/claim.ts';
import { bilingual, type Bilingual } from './bilingual.ts';
import { claimInEnglish } from './describe-claim-en.ts';
import { claimInKorean } from './describe-claim-ko.ts';

/** Describes a claim in one sentence per language. */
export function describeClaim(claim: Claim): Bilingual {
  return bilingual(claimInEnglish(claim), claimInKorean(claim));
}
