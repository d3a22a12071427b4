import type { Mutable } from '../../kernel/mutable.ts';
import type { InstantUs } from '../../kernel/units.ts';
import type { PolledRecord } from '../consumer/state/application-state.ts';
import type { ConsumerConfig, ConsumerScope } from '../consumer/state/consumer-state.ts';
import type { ProducerConfig } from '../producer/producer-state.ts';
import type { GroupMetadata } from '../producer/transaction-manager.ts';
import type { ProcessorStep } from '../trace.ts';
import type { Configs } from '../shared/client-configs.ts';
import type { EmbeddedClients } from '../embedding/embedded-clients.ts';

/** A processor as scenarios and commands describe it. `PROCESSOR_SPEC` explains the fields. */
export interface ProcessorSpec {
  readonly topic: string;
  readonly outputTopic: string;
  readonly group: string;
  readonly processingMs?: number;
  readonly commitDelayMs?: number;
  readonly valueLabel?: string;
  readonly consumerConfigs?: Configs;
  readonly producerConfigs?: Configs;
}

export interface ProcessorConfig {
  readonly spec: ProcessorSpec;
  readonly consumer: ConsumerConfig;
  readonly producer: ProducerConfig;
  /** The time between the last acknowledgement of a batch and its commit. */
  readonly commitDelayMs: number;
}

export interface ProcessorState extends EmbeddedClients {
  readonly config: ProcessorConfig;
  readonly step: ProcessorStep;
  readonly batch: Batch;
  /** The last membership that poll() completed, which outlives the membership itself (KafkaConsumer.groupMetadata). */
  readonly groupMetadata: GroupMetadata | null;
  /** The error that ended the last batch, until the next one begins. */
  readonly error: string | null;
  /** After SIGTERM, the processor finishes the records that it has processed, and then closes its clients. */
  readonly shutdown: 'none' | 'finishing' | 'closing';
}

/** The records of one poll(), which are written and committed together. */
export interface Batch {
  readonly records: readonly PolledRecord[];
  /** The producer's counters when the batch began. */
  readonly acknowledgedBefore: number;
  readonly failedBefore: number;
  readonly commitUs: InstantUs;
  /** The blocking call that the application has reached in its commit. */
  readonly call: 'none' | 'commitSync' | 'sendOffsetsToTransaction' | 'commitTransaction';
}

export const NO_BATCH: Batch = {
  records: [],
  acknowledgedBefore: 0,
  failedBefore: 0,
  commitUs: Infinity,
  call: 'none',
};

export interface Work {
  readonly state: Mutable<ProcessorState>;
  readonly scope: ConsumerScope;
}

/** Returns a shallow copy that one step may mutate. */
export function copyProcessor(state: ProcessorState): Mutable<ProcessorState> {
  const { config, consumer, producer, clients, step, batch, groupMetadata, error, shutdown } = state;
  return { config, consumer, producer, clients, step, batch, groupMetadata, error, shutdown };
}

export function isTransactional({ producer }: ProcessorConfig): boolean {
  return producer.configs['transactional.id'] !== undefined;
}

/** Returns the number of acknowledged output records of the current batch. */
export function writtenCount({ batch, producer }: ProcessorState): number {
  return batch.records.length === 0 ? 0 : producer.acknowledged - batch.acknowledgedBefore;
}

/** Returns the output for an input value. With the label `invoice`, `order #1042` becomes `invoice #1042`. */
export function outputValue({ valueLabel }: ProcessorSpec, input: string): string {
  return valueLabel === undefined ? input : `${valueLabel} ${input.slice(input.indexOf(' #') + 1)}`;
}
