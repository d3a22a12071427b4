import { expect, test } from 'vitest';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { playAndHeal, randomFaults } from './swarm.ts';
import { swarmScenario, swarmSettingsOf } from './swarm-scenario.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { RegressionScript } from './regression-script.test-support.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';

const BEFORE_KIP_497: FeatureSwitches = { isrWriter: 'leader', truncation: 'commonEpoch', holdsBelowMinIsr: false };
const BEFORE_KIP_320: FeatureSwitches = { ...BEFORE_KIP_497, fencesLeaderEpochs: false, fencesBrokerEpochs: false };
const RULES: readonly (readonly [string, FeatureSwitches])[] = [
  ['0.10.2', { ...BEFORE_KIP_320, truncation: 'highWatermark', uncleanByDefault: true }],
  ['0.11', { ...BEFORE_KIP_320, truncation: 'epochEnd' }],
  ['2.0', BEFORE_KIP_320],
  ['2.6', BEFORE_KIP_497],
];

test.each(RULES)(
  'under the rules of %s, a deposed leader truncates its log, and the cluster recovers from random faults',
  (_, features) => {
    const settings: SwarmSettings = {
      ...swarmSettingsOf(8, 'zookeeper'),
      timing: 'classroom',
      isSurvivable: false,
      brokerCount: 3,
      partitionCount: 1,
      replicationFactor: 3,
      hasChurnedTopic: false,
      isTransactional: false,
      groupProtocol: 'classic',
      faults: ['kill', 'pause', 'cut', 'controller'],
      faultCount: 8,
    };
    const scenario = swarmScenario(8, settings);
    // An acks=all producer would write again only after the ISR had shrunk to the leader, and then no follower is elected.
    const producers = scenario.cluster.producers.map(({ name, config }) => ({
      name,
      config: name === 'other' ? { ...config, configs: { ...config.configs, acks: '1' } } : config,
    }));
    const trace: TraceRecord[] = [];
    const { failure } = playAndHeal(
      { ...scenario, cluster: { ...scenario.cluster, features, producers } },
      (host) => {
        const run = new RegressionScript(host.player, trace);
        const { host: leader, topic, partition } = run.next('RecordsAppended', { topic: 'orders', role: 'leader' });
        const followers = ['b1', 'b2', 'b3'].filter((broker) => broker !== leader);
        run.links('cutLink', leader, ...followers);
        run.next('RecordsAppended', { host: leader, topic, partition });
        run.each('killProcess', leader);
        run.next('BecameLeader', { topic, partition });
        run.links('healLink', leader, ...followers);
        run.each('start', leader);
        const { reason } = run.next('LogTruncated', { host: leader, topic, partition });
        expect(reason).toBe(features.truncation === 'highWatermark' ? 'highWatermark' : 'divergingEpoch');
        randomFaults(8, settings)(host);
      },
      { onTrace: (record) => trace.push(record) },
    );
    expect(failure?.detail).toBeUndefined();
  },
);
