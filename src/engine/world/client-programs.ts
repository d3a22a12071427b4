import type { ConsumerConfig } from '../client/consumer/state/consumer-state.ts';
import type { ProducerConfig } from '../client/producer/producer-state.ts';
import type { ConsumerSpec, ProducerSpec } from './command-fields.ts';
import type { TimingProfile } from './timing-profile.ts';

/** What a client's program takes from its cluster. */
export interface ClientContext {
  readonly connection: Pick<ConsumerConfig, 'clientId' | 'bootstrap' | 'features'>;
  readonly profile: TimingProfile;
}

export function producerConfigOf({ configs, ...workload }: ProducerSpec, { connection, profile }: ClientContext): ProducerConfig {
  return { ...connection, configs: { ...profile.producerConfigs, ...configs }, workload };
}

export function consumerConfigOf({ configs, ...spec }: ConsumerSpec, { connection, profile }: ClientContext): ConsumerConfig {
  // A consumer with manually assigned partitions does not join a group.
  const group = spec.partitions === undefined ? (spec.group ?? configs['group.id']) : undefined;
  const own = {
    ...(group === undefined ? {} : { 'group.id': group }),
    ...(spec.commit === undefined ? {} : { 'enable.auto.commit': 'false' }),
  };
  return {
    ...connection,
    configs: { ...profile.consumerConfigs, ...configs, ...own },
    ...spec,
    ...(group === undefined ? {} : { group }),
  };
}
