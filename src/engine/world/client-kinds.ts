import { normalizeClientConfigs } from '../configs/client-values.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import type { ClientProgram, ProcessSpec } from '../machine/process-kinds.ts';
import {
  applicationConfigOf,
  consumerConfigOf,
  processorConfigOf,
  processorConsumerConfigs,
  producerConfigOf,
  type ClientContext,
} from './client-programs.ts';
import type { CommandFor, Command } from './command.ts';
import type { ClusterSpec } from './scenario.ts';
import { hasConsumer, hasProducer } from '../client/application/application-spec.ts';

/** A command that adds a simulated client. A scenario's own clients have the same form. */
export type ClientAddition = Extract<CommandFor<'topology'>, { readonly config: unknown }>;

/** A KafkaProducer or KafkaConsumer inside a client, with the configs that were requested for it. */
export interface KafkaClientSpec {
  readonly library: 'producer' | 'consumer';
  /** The field of the client's `config` that holds the configs. */
  readonly field: string;
  readonly configs: ConfigTexts;
}

interface ClientKind<Spec> {
  readonly kind: ProcessSpec['kind'];
  /** The field of a scenario's cluster that lists the clients of this kind. */
  readonly list: keyof ClusterSpec;
  kafkaClients(spec: Spec): readonly KafkaClientSpec[];
  program(spec: Spec, context: ClientContext): ClientProgram;
}

/** Every kind of simulated client, keyed by the command that adds one. Machines are ranked in this order. */
const CLIENT_KINDS = {
  addProducer: {
    kind: 'producer',
    list: 'producers',
    kafkaClients: ({ configs }) => [{ library: 'producer', field: 'configs', configs }],
    program: (spec, context) => ({ kind: 'producer', config: producerConfigOf(spec, context) }),
  },
  addConsumer: {
    kind: 'consumer',
    list: 'consumers',
    kafkaClients: ({ configs }) => [{ library: 'consumer', field: 'configs', configs }],
    program: (spec, context) => ({ kind: 'consumer', config: consumerConfigOf(spec, context) }),
  },
  addProcessor: {
    kind: 'processor',
    list: 'processors',
    kafkaClients: (spec) => [
      { library: 'consumer', field: 'consumerConfigs', configs: processorConsumerConfigs(spec) },
      { library: 'producer', field: 'producerConfigs', configs: spec.producerConfigs ?? {} },
    ],
    program: (spec, context) => ({ kind: 'processor', config: processorConfigOf(spec, context) }),
  },
  addShareConsumer: {
    kind: 'shareConsumer',
    list: 'shareConsumers',
    kafkaClients: ({ configs }) => [{ library: 'consumer', field: 'configs', configs }],
    program: (spec, { connection, profile }) => ({
      kind: 'shareConsumer',
      config: {
        ...connection,
        ...spec,
        configs: { ...profile.consumerConfigs, ...normalizeClientConfigs(spec.configs) },
      },
    }),
  },
  addApplication: {
    kind: 'application',
    list: 'applications',
    kafkaClients: (spec) =>
      (['consumer', 'producer'] as const)
        .filter((library) => (library === 'consumer' ? hasConsumer(spec) : hasProducer(spec)))
        .map((library) => ({ library, field: `${library}Configs`, configs: spec[`${library}Configs`] ?? {} })),
    program: (spec, context) => ({ kind: 'application', config: applicationConfigOf(spec, context) }),
  },
} as const satisfies { readonly [Addition in ClientAddition as Addition['type']]: ClientKind<Addition['config']> };

/** A client of a scenario's cluster, with its place there, such as `consumers[2]`. */
export type DeclaredClient = ClientAddition & { readonly path: string };

/** Returns the clients that a cluster starts with, in rank order. */
export function clientsOf(cluster: ClusterSpec): readonly DeclaredClient[] {
  return Object.entries(CLIENT_KINDS).flatMap(([type, { list }]) =>
    (cluster[list] ?? []).map((client, i) => ({ type, ...client, path: `${list}[${i}]` }) as DeclaredClient),
  );
}

export function addsClient(command: Command): command is ClientAddition {
  return command.type in CLIENT_KINDS;
}

export function isClientProgram(program: ProcessSpec | null): boolean {
  return Object.values(CLIENT_KINDS).some(({ kind }) => kind === program?.kind);
}

export function kafkaClientsOf(client: ClientAddition): readonly KafkaClientSpec[] {
  return kindOf(client).kafkaClients(client.config);
}

export function programOfClient(client: ClientAddition, context: ClientContext): ClientProgram {
  return kindOf(client).program(client.config, context);
}

function kindOf({ type }: ClientAddition): ClientKind<ClientAddition['config']> {
  return CLIENT_KINDS[type];
}
