/**
 * The slow suites split their cases into two tiers: `npm test` runs a sample, and `npm run test:long` runs the rest.
 * `scripts/test.mjs` selects a tier through this variable. Without it, as in `npx vitest`, every case runs.
 */
const TIER = process.env['HIGHWATER_TIER'];

/** Returns the cases that belong to the selected tier. */
function casesOfTier<T>({ quick, long }: { readonly quick: readonly T[]; readonly long: readonly T[] }): readonly T[] {
  if (TIER === 'quick') return quick;
  return TIER === 'long' ? long : [...quick, ...long];
}

/** Returns the cases of the selected tier, where the first `quickCount` of them are the quick sample. */
export function sampleOfTier<T>(cases: readonly T[], quickCount: number): readonly T[] {
  return casesOfTier({ quick: cases.slice(0, quickCount), long: cases.slice(quickCount) });
}
