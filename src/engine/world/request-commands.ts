import { mapGet } from '../kernel/persistent-map.ts';
import type { MachineRank, Uuid } from '../kernel/units.ts';
import { brokerInProcess } from '../machine/process-kinds.ts';
import type { RequestFault } from '../machine/request-fault.ts';
import type { Runner } from '../machine/runner.ts';
import { API_HANDLERS } from '../protocol/api-handlers.ts';
import { FAILABLE_APIS } from '../protocol/error-responses.ts';
import { isErrorName } from '../protocol/errors.ts';
import { isRemoved } from './client-machines.ts';
import type { CommandFor } from './command.ts';
import type { World } from './world-state.ts';
import { configuredClientIds } from './client-ids.ts';

type InjectFault = CommandFor<'request'>;

/** The APIs that each kind of simulated client uses. Other kinds of client may use any. */
const CLIENT_APIS: Readonly<Record<string, RegExp>> = {
  producer: /^(ApiVersions|Metadata|FindCoordinator|Produce|InitProducerId|Add\w+ToTxn|TxnOffsetCommit|EndTxn)$/,
  database: /^$/,
  consumer: /^(ApiVersions|Metadata|FindCoordinator|Fetch|ListOffsets|Offset\w+|\w+Group|(ConsumerGroup)?Heartbeat)$/,
};

/** The APIs whose requests and responses both name topics. */
const TOPIC_APIS =
  /^(Produce|Fetch|ListOffsets|Metadata|(Txn)?Offset\w+|\w+Topics|\w+Partition\w*|DeleteRecords|ElectLeaders|WriteTxnMarkers)$/;

/** Returns the fault and the machine that applies it, or the reason why the command is invalid. */
export function resolveFault(
  world: World,
  command: InjectFault,
): { readonly rank: MachineRank; readonly fault: RequestFault } | string {
  const { api, action, topic: name, count = 1, delayMs = 0, connection = null, correlationId = null } = command;
  const error = command.error !== undefined && isErrorName(command.error) ? command.error : null;
  const invalid = checkFault(command);
  if (invalid !== null) return invalid;
  const id = name === undefined ? undefined : topicIdOf(world, name);
  // A real client's request can name a topic that does not exist.
  if (name !== undefined && id === undefined && connection === null)
    return `No running broker has a topic named ${name}.`;
  const sender = senderOf(world, command);
  if (typeof sender === 'string') return sender;
  const topic = name === undefined ? null : { name, id };
  return {
    rank: sender.environment.spec.rank,
    fault: { api, action, delayMs, error, topic, count, connection, correlationId },
  };
}

/** Returns why a fault is invalid in any cluster, or null. */
export function checkFault({ api, action, topic: name, delayMs = 0, error }: InjectFault): string | null {
  if (!Object.hasOwn(API_HANDLERS, api))
    return `${api} is not a Kafka API that Highwater knows. Examples are Produce, Fetch and OffsetCommit.`;
  if (action.startsWith('delay') !== delayMs > 0)
    return `The action ${action} ${delayMs > 0 ? 'takes no' : 'needs'} "delayMs".`;
  if ((action === 'error') !== (error !== undefined))
    return `The action ${action} ${error === undefined ? 'needs an' : 'takes no'} "error".`;
  if (error !== undefined && (!isErrorName(error) || error === 'NONE'))
    return `${error} is not a Kafka error. An example is NOT_LEADER_OR_FOLLOWER.`;
  if (error === 'DUPLICATE_SEQUENCE_NUMBER')
    return `${error} cannot be injected, because it means that the batch is stored.`;
  if (error !== undefined && !FAILABLE_APIS.includes(api))
    return `An error can be injected only into ${FAILABLE_APIS.join(', ')}.`;
  if (name !== undefined && !TOPIC_APIS.test(api)) return `${api} messages cannot be selected by topic.`;
  return null;
}

/** Finds the one machine that counts the messages. Machines run in parallel, so they cannot share a count. */
function senderOf(world: World, { api, clientId, connection }: InjectFault): Runner | string {
  const present = world.runners.filter((runner) => !isRemoved(runner));
  const kindOf = ({ state, environment }: Runner): string => (state.program ?? environment.spec.process).kind;
  const usesApi = (runner: Runner): boolean => CLIENT_APIS[kindOf(runner)]?.test(api) ?? kindOf(runner) !== 'zookeeper';
  if (clientId !== undefined) {
    const named =
      present.find(
        ({ environment: { spec } }) =>
          connection === undefined && spec.process.kind === 'external' && spec.process.config.clientId === clientId,
      ) ?? present.find(({ environment }) => environment.spec.host === clientId);
    if (named === undefined) return senderWithClientId(present.filter(usesApi), clientId);
    return usesApi(named) ? named : `${clientId} sends no ${api} requests.`;
  }
  const clients = present.filter(
    (runner) =>
      world.topology.roles[runner.environment.spec.rank]?.[0] === 'client' &&
      kindOf(runner) !== 'admin' &&
      usesApi(runner),
  );
  if (clients.length > 1)
    return `Choose a client with "clientId": ${clients.map(({ environment }) => environment.spec.host).join(', ')}.`;
  return clients[0] ?? `No application sends ${api} requests. Name a machine with "clientId", such as admin or b1.`;
}

/** Finds the one simulated client that has configured a `client.id`. */
function senderWithClientId(runners: readonly Runner[], clientId: string): Runner | string {
  const matching = runners.filter(({ state, environment }) =>
    configuredClientIds(state.program ?? environment.spec.process).includes(clientId),
  );
  if (matching.length > 1)
    return `Several clients have the client.id ${clientId}. Name one of them: ${matching.map(({ environment }) => environment.spec.host).join(', ')}.`;
  return matching[0] ?? `There is no client or machine named ${clientId}.`;
}

export function topicIdOf(world: World, topic: string): Uuid | undefined {
  return world.runners
    .flatMap(({ state }) => brokerInProcess(state.process.state) ?? [])
    .flatMap(({ metadata }) => mapGet(metadata.topics, topic)?.topicId ?? [])[0];
}
