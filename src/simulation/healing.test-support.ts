import type { TraceRecord } from '../engine/machine/contract.ts';
import type { ConsumerSpec } from '../engine/world/command-fields.ts';
import { GROUP } from './members.ts';
import { RegressionScript } from './regression-script.test-support.ts';
import { swarmScenario } from './swarm-scenario.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { playAndHeal } from './swarm.ts';

export const SMALL_CLUSTER: SwarmSettings = {
  mode: 'kraft',
  isSurvivable: false,
  timing: 'classroom',
  brokerCount: 3,
  quorumSize: 1,
  isCombined: false,
  hasDynamicQuorum: false,
  hasElr: true,
  snapshotsOften: false,
  hasTwoDisks: false,
  partitionCount: 1,
  replicationFactor: 3,
  minIsr: 1,
  allowsUnclean: false,
  isCompacted: false,
  hasChurnedTopic: false,
  readsChurnedTopic: false,
  autoCreatesTopics: false,
  isTransactional: false,
  copiesOffsets: false,
  groupProtocol: 'classic',
  faults: [],
  faultCount: 0,
  moments: [],
};

export type Setup = Partial<SwarmSettings> & {
  readonly member?: Partial<ConsumerSpec>;
  readonly brokerConfigs?: Readonly<Record<string, string>>;
};

/** Follows a path on which a random run once failed, and then heals the cluster. Returns the failure, or null. */
export function failureAfter(
  { member, brokerConfigs, ...settings }: Setup,
  followPath: (run: RegressionScript) => void,
): string | null {
  const { cluster, ...scenario } = swarmScenario(1, { ...SMALL_CLUSTER, ...settings });
  const configs = { 'auto.offset.reset': 'earliest', ...member?.configs };
  const clients = {
    producers: cluster.producers.filter(({ name }) => name !== 'other'),
    consumers: [
      ...cluster.consumers.filter(({ name }) => name === 'reader'),
      { name: 'member-1', config: { topic: 'orders', group: GROUP, ...member, configs } },
    ],
  };
  const trace: TraceRecord[] = [];
  const { failure } = playAndHeal(
    { ...scenario, cluster: { ...cluster, ...clients, brokerConfigs: { ...cluster.brokerConfigs, ...brokerConfigs } } },
    ({ player }) => followPath(new RegressionScript(player, trace)),
    { onTrace: (record) => trace.push(record) },
  );
  return failure && `${failure.check}: ${failure.detail}`;
}
