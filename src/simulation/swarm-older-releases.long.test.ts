import { expect, test } from 'vitest';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { playAndHeal, randomFaults } from './swarm.ts';
import { swarmScenario, swarmSettingsOf } from './swarm-scenario.ts';
import type { SwarmSettings } from './swarm-settings.ts';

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
  const settings: SwarmSettings = {
    ...swarmSettingsOf(8, 'zookeeper'),
    timing: 'classroom',
    brokerCount: 3,
    replicationFactor: 3,
    isTransactional: false,
    groupProtocol: 'classic',
    faults: ['kill', 'pause', 'cut', 'controller'],
    faultCount: 8,
  };
  const scenario = swarmScenario(8, settings);
  const { failure } = playAndHeal(
    { ...scenario, cluster: { ...scenario.cluster, features } },
    randomFaults(8, settings),
  );
  expect((failure?.detail.split('; ') ?? []).filter((problem) => !EXPECTED_FAILURES.test(problem))).toEqual([]);
});
