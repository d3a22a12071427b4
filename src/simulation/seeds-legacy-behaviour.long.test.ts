import { expect, test } from 'vitest';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { playSeed } from './play-seed.ts';

const BEFORE_KIP_497: FeatureSwitches = { isrWriter: 'leader', truncation: 'commonEpoch', holdsBelowMinIsr: false };
const BEFORE_KIP_320: FeatureSwitches = { ...BEFORE_KIP_497, fencesLeaderEpochs: false, fencesBrokerEpochs: false };
const RULES: readonly (readonly [string, FeatureSwitches])[] = [
  ['0.10.2', { ...BEFORE_KIP_320, truncation: 'highWatermark', uncleanByDefault: true }],
  ['0.11', { ...BEFORE_KIP_320, truncation: 'epochEnd' }],
  ['2.0', BEFORE_KIP_320],
  ['2.6', BEFORE_KIP_497],
];

/** Under legacy rules, diverging logs and lost records are expected, and the checker explains them. */
const EXPECTED_FAILURES = /differ after healing|lacks the acknowledged record|have different latest records/;

test.each(RULES)('recovers from faults and explains all losses under the rules of %s', (_, features) => {
  expect(playSeed(8, { features }).problems.filter((error) => !EXPECTED_FAILURES.test(error))).toEqual([]);
});
