import type { Configs } from '../shared/client-configs.ts';
import type { Program } from './statements.ts';

/** An application as scenarios and commands describe it. `APPLICATION_SPEC` explains the fields. */
export interface ApplicationSpec {
  readonly program: Program;
  readonly topic: string;
  readonly outputTopic?: string;
  readonly group?: string;
  readonly workMs?: number;
  readonly consumerConfigs?: Configs;
  readonly producerConfigs?: Configs;
}

/** Stands for the name of the instance in the value of a config, as in `invoicer-{instance}`. */
export const INSTANCE_PLACEHOLDER = '{instance}';

export type CompleteSpec = Required<ApplicationSpec> & { readonly deadLetterTopic: string };

/** Returns a spec with its defaults. */
export function completeSpec(spec: ApplicationSpec): CompleteSpec {
  const { topic } = spec;
  const defaults = { outputTopic: topic, group: 'billing', workMs: 3000, consumerConfigs: {}, producerConfigs: {} };
  return { ...defaults, ...spec, deadLetterTopic: `${topic}.dlq` };
}

export function hasConsumer({ program }: Pick<ApplicationSpec, 'program'>): boolean {
  return program.includes('newConsumer');
}

export function hasProducer({ program }: Pick<ApplicationSpec, 'program'>): boolean {
  return program.includes('newProducer');
}
