import { partitionName } from '../narration/format.ts';
import { hasProducer } from '../../engine/client/application/application-spec.ts';
import { errorMessage, METADATA_UNSUPPORTED } from '../../engine/client/shared/error-messages.ts';
import type { MemberTrace } from '../../engine/client/trace.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import { supportedConfigs } from '../../engine/configs/supported-configs.ts';
import { consumerOfProgram } from '../../engine/machine/process-kinds.ts';
import {
  debug,
  error,
  exceptionLine,
  info,
  KAFKA,
  nodeName,
  warn,
  type LoggingProcess,
  type LogTable,
} from './log-entry.ts';
import type { LogMessage } from './log-view.ts';
import { isIdempotent } from '../../engine/client/producer/producer-settings.ts';
import { clientIdOf } from '../../engine/client/shared/client-configs.ts';

export const NETWORK_CLIENT = `${KAFKA}.clients.NetworkClient`;
const PRODUCER = `${KAFKA}.clients.producer.internals`;
const CONSUMER = `${KAFKA}.clients.consumer.internals`;
const COORDINATOR = `${CONSUMER}.ConsumerCoordinator`;
/** Kafka's clients pass these failures to the application, which logs them itself. */
const APPLICATION = 'com.example.Application';

interface OfClient {
  readonly client: string;
  readonly group?: string;
}

function producer({ client }: OfClient): string {
  return `[Producer clientId=${client}]`;
}

function consumer({ client, group }: OfClient): string {
  return `[Consumer clientId=${client}${group === undefined ? '' : `, groupId=${group}`}]`;
}

/** Lists the configs that are set or have an effect, as a client's constructor does. It hides passwords. */
function configValues(
  owner: 'producer' | 'consumer',
  configs: Readonly<Record<string, string>>,
  { isKafka4 }: LoggingProcess,
): LogMessage {
  const release = isKafka4 ? '4.4' : '3.9';
  const names = [...new Set([...supportedConfigs(owner, release), ...Object.keys(configs)])].sort();
  const lines = names
    .flatMap((name) => findConfig(owner, name, release) ?? [])
    .map(
      ({ name, type, defaultText }) =>
        `\t${name} = ${type === 'PASSWORD' ? '[hidden]' : (configs[name] ?? defaultText)}`,
    );
  const className = owner === 'producer' ? 'ProducerConfig' : 'ConsumerConfig';
  const logger = isKafka4 ? `${KAFKA}.common.config.AbstractConfig` : `${KAFKA}.clients.${owner}.${className}`;
  return info(logger, `${className} values:`, ...lines);
}

/** Returns the lines with which a process creates its consumer and its producer. */
export function clientsCreated(process: LoggingProcess): readonly LogMessage[] {
  const { program } = process;
  const reader = program.kind === 'shareConsumer' ? program.config : consumerOfProgram(program);
  const embedsProducer =
    program.kind === 'processor' || (program.kind === 'application' && hasProducer(program.config.spec));
  const writer = program.kind === 'producer' ? program.config : embedsProducer ? program.config.producer : null;
  return [
    ...(reader === null
      ? []
      : [
          configValues(
            'consumer',
            { ...reader.configs, 'client.id': clientIdOf(reader), 'group.id': reader.group ?? 'null' },
            process,
          ),
        ]),
    ...(writer === null
      ? []
      : [
          configValues(
            'producer',
            {
              ...writer.configs,
              'client.id': clientIdOf(writer),
              'enable.idempotence': String(isIdempotent(writer.configs)),
            },
            process,
          ),
        ]),
  ];
}

function partitionsChanged(text: string, event: OfClient, partitions: readonly string[]): LogMessage {
  return info(`${CONSUMER}.ConsumerRebalanceListenerInvoker`, `${consumer(event)} ${text} [${partitions.join(', ')}]`);
}

function processingFailed(event: {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}): LogMessage {
  return error(APPLICATION, `Failed to process the record at offset ${event.offset} of ${partitionName(event)}`);
}

/** Returns the line of a failed commit. The application never sees the failure of an automatic one. */
function commitFailed(event: OfClient & { readonly error: string }, { program }: LoggingProcess): LogMessage {
  const isAutomatic =
    program.kind === 'consumer' &&
    program.config.commit === undefined &&
    program.config.configs['enable.auto.commit']?.toLowerCase() !== 'false';
  return isAutomatic
    ? warn(COORDINATOR, `${consumer(event)} Asynchronous auto-commit of offsets failed`, exceptionLine(event))
    : error(APPLICATION, 'Offset commit failed', exceptionLine(event));
}

/**
 * Returns the line of `markCoordinatorUnknown` in AbstractCoordinator, or in CoordinatorRequestManager for the consumer
 * protocol. A failed request has the cause `null`, because its DisconnectException has no message.
 */
function coordinatorLost(
  event: Extract<MemberTrace, { type: 'CoordinatorLost' }>,
  process: LoggingProcess,
): LogMessage {
  const { host, port, nodeId, cause } = event;
  const node = `${host}:${port} (id: ${nodeName(nodeId, process)} rack: null${process.isKafka4 ? ' isFenced: false' : ''})`;
  const line = (details: string): string =>
    `${consumer(event)} Group coordinator ${node} is unavailable or invalid due to cause: ${details}. Rediscovery will be attempted.`;
  if (event.groupProtocol === 'consumer')
    return info(
      `${CONSUMER}.CoordinatorRequestManager`,
      line(cause === 'errorResponse' ? errorMessage(event.error as ErrorName) : 'null'),
    );
  const details = {
    errorResponse: `error response ${event.error}. isDisconnected: false`,
    requestFailed: 'null. isDisconnected: true',
    sessionTimeout: 'session timed out without receiving a heartbeat response. isDisconnected: false',
    unavailable: 'coordinator unavailable. isDisconnected: true',
  };
  return info(COORDINATOR, line(details[cause]));
}

/** What simulated producers, consumers and their applications log. */
export const CLIENT_LOG: LogTable = {
  ProducerReplaced: (event, process) => [
    info(`${KAFKA}.clients.producer.KafkaProducer`, `${producer(event)} Closing the Kafka producer`),
    ...clientsCreated(process),
  ],
  ClientStartFailed: (event) => error(APPLICATION, 'Application failed to start', exceptionLine(event)),
  MetadataFailed: ({ client, topic, error: code }, { program }) => {
    // A producer reports this error for each send.
    if (code === 'UNSUPPORTED_VERSION')
      return program.kind === 'consumer'
        ? error(APPLICATION, 'poll() failed', exceptionLine(METADATA_UNSUPPORTED))
        : [];
    return warn(
      NETWORK_CLIENT,
      code === 'LISTENER_NOT_FOUND'
        ? `[clientId=${client}] Some partitions have leader brokers without a matching listener, in topic ${topic}`
        : `[clientId=${client}] The metadata response from the cluster reported a recoverable issue : {${topic}=${code}}`,
    );
  },
  ProduceRetried: (event) =>
    warn(
      `${PRODUCER}.Sender`,
      `${producer(event)} Got error produce response on topic-partition ${partitionName(event)}, retrying. Error: ${event.error}`,
    ),
  BatchSplit: (event) =>
    warn(
      `${PRODUCER}.Sender`,
      `${producer(event)} Got error produce response on topic-partition ${partitionName(event)}, splitting and retrying. Error: MESSAGE_TOO_LARGE`,
    ),
  RecordsFailed: (event) => ({
    ...error(
      APPLICATION,
      `Failed to send to ${event.partition < 0 ? event.topic : partitionName(event)}`,
      exceptionLine(event),
    ),
    repeatKey: `${partitionName(event)} ${event.error}`,
  }),
  ProducerIdAssigned: (event) =>
    info(
      `${PRODUCER}.TransactionManager`,
      `${producer(event)} ProducerId set to ${event.producerId} with epoch ${event.producerEpoch}`,
    ),
  ProducerFailed: (event) =>
    event.severity === 'retriable'
      ? error(APPLICATION, 'A call of the producer failed', exceptionLine(event))
      : info(
          `${PRODUCER}.TransactionManager`,
          `${producer(event)} Transiting to ${event.severity} error state due to ${exceptionLine(event)}`,
        ),
  CoordinatorFound: (event) => info(COORDINATOR, `${consumer(event)} Discovered group coordinator ${event.host}`),
  CoordinatorLost: coordinatorLost,
  GroupJoining: (event) => info(COORDINATOR, `${consumer(event)} (Re-)joining group`),
  GenerationJoined: (event) =>
    info(COORDINATOR, `${consumer(event)} Successfully joined group with generation ${event.generation}`),
  PartitionsAssigned: (event) => partitionsChanged('Adding newly assigned partitions:', event, event.added),
  PartitionsRevoked: (event) => partitionsChanged('Revoke previously assigned partitions', event, event.partitions),
  PartitionsLost: (event) => partitionsChanged('Lost previously assigned partitions', event, event.partitions),
  GenerationLost: (event) =>
    info(
      COORDINATOR,
      `${consumer(event)} Resetting generation ${event.error === 'ILLEGAL_GENERATION' ? '' : 'and member id '}due to: encountered ${event.error}`,
    ),
  GroupLeft: (event) => [
    ...(event.reason.includes('poll timeout')
      ? [
          warn(
            COORDINATOR,
            `${consumer(event)} consumer poll timeout has expired. Two calls of poll() were more than max.poll.interval.ms apart.`,
          ),
        ]
      : []),
    {
      ...info(
        COORDINATOR,
        `${consumer(event)} Member ${event.memberId} sending LeaveGroup request due to ${event.reason}`,
      ),
      repeatKey: event.reason,
    },
  ],
  CommitFailed: commitFailed,
  ConsumerFailed: (event) => error(APPLICATION, 'poll() failed', exceptionLine(event)),
  PositionReset: (event) =>
    event.cause === 'committedOffset'
      ? info(
          `${CONSUMER}.ConsumerUtils`,
          `Setting offset for partition ${partitionName(event)} to the committed offset ${event.offset}`,
        )
      : event.cause === 'seek'
        ? info(
            `${CONSUMER}.ClassicKafkaConsumer`,
            `${consumer(event)} Seeking to offset ${event.offset} for partition ${partitionName(event)}`,
          )
        : info(
            `${CONSUMER}.SubscriptionState`,
            `${consumer(event)} ${event.cause === 'truncation' ? 'Truncation detected. ' : ''}Resetting offset for partition ${partitionName(event)} to position ${event.offset}.`,
          ),
  FetchFailed: (event) =>
    event.error === 'OFFSET_OUT_OF_RANGE'
      ? info(
          `${CONSUMER}.FetchCollector`,
          `${consumer(event)} Fetch position is out of range for partition ${partitionName(event)}`,
        )
      : debug(
          `${CONSUMER}.FetchCollector`,
          `${consumer(event)} Error in fetch for partition ${partitionName(event)}: ${event.error}`,
        ),
  ProcessingFailed: processingFailed,
  ShareRecordProcessed: (event) => (event.outcome === 'accept' ? [] : processingFailed(event)),
  ShareAcknowledgeCompleted: ({ error: code, ...event }) =>
    code === null
      ? []
      : error(APPLICATION, `Failed to acknowledge records of ${partitionName(event)}`, exceptionLine({ error: code })),
  ExceptionThrown: (event) =>
    event.isCaught ? [] : error(APPLICATION, 'Exception in thread "main"', `${event.error}: ${event.message}`),
};
