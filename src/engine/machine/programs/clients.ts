import type { AdminCommand } from '../../client/admin/admin-calls.ts';
import { adminClient } from '../../client/admin/admin-client.ts';
import type { ConsumerCommand } from '../../client/consumer/commands.ts';
import { consumerClient } from '../../client/consumer/consumer-client.ts';
import { producerClient, type ProducerCommand } from '../../client/producer/producer-client.ts';
import { assert } from '../../kernel/assert.ts';
import type { SystemInput } from '../../kernel/system.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { lift, withoutCommand, type ProcessCommandInput, type Programs } from '../process-kinds.ts';
import type { ExternalCommand } from '../../client/external/external-client.ts';
import { trackedExternalClient } from '../../client/external/tracked-client.ts';
import { processorClient } from '../../client/processor/processor-client.ts';
import { shareConsumerClient } from '../../client/share-consumer/share-consumer-client.ts';
import { applicationClient } from '../../client/application/application-client.ts';
import { database } from '../../client/database/database.ts';

type Input = SystemInput<WireMessage, ProcessCommandInput>;

/** The programs of a client machine. */
export const CLIENT_PROGRAMS: Programs = {
  initProcess: (spec, start, context) => {
    if (spec.kind === 'producer')
      return lift('producer', producerClient.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'consumer')
      return lift('consumer', consumerClient.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'processor')
      return lift('processor', processorClient.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'shareConsumer')
      return lift('shareConsumer', shareConsumerClient.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'application')
      return lift('application', applicationClient.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'database') return lift('database', database.init({ ...start, config: spec.config }, context));
    if (spec.kind === 'external')
      return lift('external', trackedExternalClient.init({ ...start, config: spec.config }, context));
    assert(spec.kind === 'admin', 'a client on this machine');
    return lift('admin', adminClient.init({ ...start, config: spec.config }, context));
  },
  stepProcess: (process, input, context) => {
    if (process.kind === 'producer')
      return lift('producer', producerClient.step(process.state, producerInput(input), context));
    if (process.kind === 'consumer')
      return lift('consumer', consumerClient.step(process.state, consumerInput(input), context));
    if (process.kind === 'processor')
      return lift('processor', processorClient.step(process.state, consumerInput(input), context));
    if (process.kind === 'shareConsumer')
      return lift('shareConsumer', shareConsumerClient.step(process.state, consumerInput(input), context));
    if (process.kind === 'application')
      return lift('application', applicationClient.step(process.state, withoutCommand(input), context));
    if (process.kind === 'database')
      return lift('database', database.step(process.state, withoutCommand(input), context));
    if (process.kind === 'external')
      return lift('external', trackedExternalClient.step(process.state, externalInput(input), context));
    assert(process.kind === 'admin', 'a client on this machine');
    return lift('admin', adminClient.step(process.state, adminInput(input), context));
  },
};

function producerInput(input: Input): SystemInput<WireMessage, ProducerCommand> {
  if (input.type !== 'command') return input;
  const { command } = input;
  assert(isProducerCommand(command), `a command for a producer, got ${command.type}`);
  return { type: 'command', command };
}

function isConsumerCommand(command: ProcessCommandInput): command is ConsumerCommand {
  return command.type === 'pauseConsumer' || command.type === 'resumeConsumer' || command.type === 'seek';
}

function consumerInput(input: Input): SystemInput<WireMessage, ConsumerCommand> {
  if (input.type !== 'command') return input;
  assert(isConsumerCommand(input.command), 'a command for a consumer');
  return { type: 'command', command: input.command };
}

function isExternalCommand(command: ProcessCommandInput): command is ExternalCommand {
  return command.type === 'externalSend' || command.type === 'externalConnect' || command.type === 'externalClose';
}

function externalInput(input: Input): SystemInput<WireMessage, ExternalCommand> {
  if (input.type !== 'command') return input;
  assert(isExternalCommand(input.command), 'a command for a real client');
  return { type: 'command', command: input.command };
}

function adminInput(input: Input): SystemInput<WireMessage, AdminCommand> {
  if (input.type !== 'command') return input;
  const { command } = input;
  assert(
    !isProducerCommand(command) && !isConsumerCommand(command) && !isExternalCommand(command),
    `a command for the admin client, got ${command.type}`,
  );
  return { type: 'command', command };
}

const PRODUCER_COMMANDS: readonly string[] = [
  'produce',
  'alterProducer',
  'beginTransaction',
  'commitTransaction',
  'abortTransaction',
  'sendOffsetsToTransaction',
] satisfies ProducerCommand['type'][];

function isProducerCommand(command: ProcessCommandInput): command is ProducerCommand {
  return PRODUCER_COMMANDS.includes(command.type);
}
