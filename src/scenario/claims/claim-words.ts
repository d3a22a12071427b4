import type { Claim } from '../../engine/world/claim.ts';
import { both, type Both } from './both.ts';
import { claimInEnglish } from './claim-words-en.ts';
import { claimInKorean } from './claim-words-ko.ts';

/** Describes a claim in one sentence per language. */
export function claimWords(claim: Claim): Both {
  return both(claimInEnglish(claim), claimInKorean(claim));
}
