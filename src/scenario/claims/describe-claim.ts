import type { Claim } from '../../engine/world/claim.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { claimInEnglish } from './describe-claim-en.ts';
import { claimInKorean } from './describe-claim-ko.ts';
import { type LocalizedText, catalog, localize } from '../../engine/kernel/language.ts';

const DESCRIPTIONS = catalog({ en: claimInEnglish, ko: claimInKorean });

/** Describes a claim in one sentence per language. */
export function describeClaim(claim: Claim, mode: ClusterMode = 'zookeeper'): LocalizedText {
  return localize(DESCRIPTIONS, (describe) => describe(claim, mode));
}
