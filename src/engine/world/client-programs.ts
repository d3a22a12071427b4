import type { ConsumerConfig } from '../client/consumer/state/consumer-state.ts';
import type { ProducerConfig } from '../client/producer/producer-state.ts';
import type { ConsumerSpec, ProducerSpec } from './command-fields.ts';
import type { TimingProfile } from './timing-profile.ts';
import type { ProcessorConfig, ProcessorSpec } from '../client/processor/processor-state.ts';
import { normalizeClientConfigs } from '../configs/client-values.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import {
  completeSpec,
  hasConsumer,
  hasProducer,
  INSTANCE_PLACEHOLDER,
  type ApplicationSpec,
} from '../client/application/application-spec.ts';
import type { ApplicationConfig } from '../client/application/application-state.ts';

/** What a client's program takes from its cluster. */
export interface ClientContext {
  readonly connection: Pick<ConsumerConfig, 'clientId' | 'bootstrap' | 'features'>;
  readonly profile: TimingProfile;
}

export function producerConfigOf(
  { configs, ...workload }: ProducerSpec,
  { connection, profile }: ClientContext,
): ProducerConfig {
  const compressionNsPerByte = profile.machine.hardware?.compressionNsPerByte;
  return {
    ...connection,
    configs: { ...profile.producerConfigs, ...normalizeClientConfigs(configs) },
    workload,
    ...(compressionNsPerByte === undefined ? {} : { compressionNsPerByte }),
  };
}

export function consumerConfigOf(
  { configs: texts, ...spec }: ConsumerSpec,
  { connection, profile }: ClientContext,
): ConsumerConfig {
  const configs = normalizeClientConfigs(texts);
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

/** Returns the consumer configs that a processor requests. Small polls keep a backlog within `max.poll.interval.ms`. */
export function processorConsumerConfigs({ consumerConfigs, producerConfigs }: ProcessorSpec): ConfigTexts {
  return {
    'auto.offset.reset': 'earliest',
    'max.poll.records': '20',
    ...(producerConfigs?.['transactional.id'] === undefined ? {} : { 'isolation.level': 'read_committed' }),
    ...consumerConfigs,
  };
}

export function processorConfigOf(spec: ProcessorSpec, context: ClientContext): ProcessorConfig {
  const { topic, outputTopic, group, producerConfigs = {} } = spec;
  const { processingMs, commitDelayMs } = { ...context.profile.processor, ...spec };
  const configs = processorConsumerConfigs(spec);
  const consumer = consumerConfigOf({ configs, topic, group, processingMs, commit: 'afterProcessing' }, context);
  const output = { configs: producerConfigs, topic: outputTopic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return {
    spec,
    consumer: { ...consumer, isEmbedded: true },
    producer: producerConfigOf(output, context),
    commitDelayMs,
  };
}

export function applicationConfigOf(declared: ApplicationSpec, context: ClientContext): ApplicationConfig {
  const spec = completeSpec(declared);
  const { topic, group } = spec;
  const forInstance = (configs: ConfigTexts): ConfigTexts =>
    Object.fromEntries(
      Object.entries(configs).map(([name, value]) => [
        name,
        value.split(INSTANCE_PLACEHOLDER).join(context.connection.clientId),
      ]),
    );
  // The configs of a client that the program never creates are not validated, so they must not be read.
  const consumerConfigs = hasConsumer(spec) ? forInstance(spec.consumerConfigs) : {};
  const producerConfigs = hasProducer(spec) ? forInstance(spec.producerConfigs) : {};
  const output = { configs: producerConfigs, topic: '', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
  return {
    spec,
    consumer: {
      ...consumerConfigOf({ configs: consumerConfigs, topic, group }, context),
      isEmbedded: true,
      isDriven: true,
    },
    producer: { ...producerConfigOf(output, context), isDriven: true },
    lineUs: context.profile.lineUs,
  };
}
