import type { Machine } from '../../kernel/machine-contract.ts';
import { emptyMap, mapDelete, mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import type { BrokerId, ConnectionId, HostName } from '../../kernel/units.ts';
import { brokerHost } from '../../metadata/hosts.ts';
import { decodeClientRequest } from '../../protocol/client-request.ts';
import type { Features } from '../../protocol/features.ts';
import type { RequestFrame, WireMessage, RequestFrameOf } from '../../protocol/wire.ts';
import type { ClientTrace } from '../trace.ts';
import { acknowledgementsOf } from './acknowledgements.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { NO_TOPIC_NAMES, withTopicNames, type TopicNames } from './topic-names.ts';

export interface ExternalConfig {
  /** The `client.id` that the real client sends, which may differ from the name of its machine. */
  readonly clientId: string;
  readonly brokerPort: number;
  readonly features: Features;
}

export interface ExternalState {
  readonly config: ExternalConfig;
  readonly host: HostName;
  readonly topicNames: TopicNames;
  /** The connections, by the id that their commands use. */
  readonly connections: PersistentMap<ExternalConnection>;
}

export interface ExternalConnection {
  readonly brokerId: BrokerId;
  /** A `closing` connection was closed by the client before its handshake finished. */
  readonly status: 'connecting' | 'open' | 'closing';
  /** The requests that wait for the handshake. */
  readonly unsent: readonly RequestFrame[];
  /** The Produce requests that wait for a response, oldest first. */
  readonly produces: readonly RequestFrameOf<'Produce'>[];
}

export type ExternalCommand =
  | { readonly type: 'externalConnect'; readonly connection: ConnectionId; readonly brokerId: BrokerId }
  | { readonly type: 'externalSend'; readonly connection: ConnectionId; readonly frame: Uint8Array }
  | { readonly type: 'externalClose'; readonly connection: ConnectionId };

type Input = SystemInput<WireMessage, ExternalCommand>;
type Effect = SystemEffect<WireMessage, ClientTrace>;

interface Work extends Mutable<ExternalState> {
  readonly effects: Effect[];
}

const OWNER = 'external';

/**
 * The process that represents a real client. It sends the client's requests over simulated connections, and emits the
 * responses and the ends of connections as outputs. It never retries and has no timers, because the real client does.
 */
export const externalClient: Machine<ProcessStart<ExternalConfig>, ExternalState, Input, Effect> = {
  init: ({ config, host }) => ({
    state: { config, host, topicNames: NO_TOPIC_NAMES, connections: emptyMap() },
    effects: [],
  }),
  step(state, input) {
    const { config, host } = state;
    const work: Work = { config, host, topicNames: state.topicNames, connections: state.connections, effects: [] };
    if (input.type === 'command') onCommand(work, input.command);
    else if (input.type === 'connected') onConnected(work, input.connection);
    else if (input.type === 'received') onResponse(work, input.connection, input.message);
    else if (input.type === 'closed') onClosed(work, input.connection);
    return {
      state: { config, host, topicNames: work.topicNames, connections: work.connections },
      effects: work.effects,
    };
  },
};

/** Handles a command. One for a connection that the broker has closed in the meantime is ignored. */
function onCommand(work: Work, command: ExternalCommand): void {
  const { connection } = command;
  const known = mapGet(work.connections, String(connection));
  if (command.type === 'externalConnect') {
    if (known !== undefined) return;
    const { brokerId } = command;
    put(work, connection, { brokerId, status: 'connecting', unsent: [], produces: [] });
    work.effects.push({
      type: 'connect',
      owner: OWNER,
      connection,
      host: brokerHost(brokerId),
      port: work.config.brokerPort,
    });
  } else if (known === undefined) return;
  else if (command.type === 'externalSend') onRequest(work, connection, known, command.frame);
  else if (known.status === 'open' || known.unsent.length === 0) close(work, connection);
  else put(work, connection, { ...known, status: 'closing' });
}

function onRequest(work: Work, connection: ConnectionId, known: ExternalConnection, bytes: Uint8Array): void {
  const request = decodeClientRequest(bytes, work.config.features);
  if (!request.ok) {
    work.effects.push({ type: 'close', connection });
    return onClosed(work, connection);
  }
  const { frame } = request;
  const { brokerId, status } = known;
  if (status === 'open') work.effects.push({ type: 'send', connection, message: frame });
  const unsent = status === 'open' ? known.unsent : [...known.unsent, frame];
  const produces = frame.api === 'Produce' && frame.body.acks !== 0 ? [...known.produces, frame] : known.produces;
  if (unsent !== known.unsent || produces !== known.produces)
    put(work, connection, { brokerId, status, unsent, produces });
}

function onConnected(work: Work, connection: ConnectionId): void {
  const known = mapGet(work.connections, String(connection));
  if (known === undefined) return;
  for (const message of known.unsent) work.effects.push({ type: 'send', connection, message });
  if (known.status === 'closing') close(work, connection);
  else put(work, connection, { ...known, status: 'open', unsent: [] });
}

function onResponse(work: Work, connection: ConnectionId, message: WireMessage): void {
  work.effects.push({ type: 'output', connection, message });
  if (message.kind !== 'response') return;
  if (message.api === 'Metadata') work.topicNames = withTopicNames(work.topicNames, message.body);
  const known = mapGet(work.connections, String(connection));
  const request = known?.produces[0];
  if (message.api !== 'Produce' || known === undefined || request === undefined) return;
  const { brokerId, status, unsent, produces } = known;
  put(work, connection, { brokerId, status, unsent, produces: produces.slice(1) });
  for (const event of acknowledgementsOf(request, message, {
    client: work.host,
    nodeId: brokerId,
    topicNames: work.topicNames,
  }))
    work.effects.push({ type: 'trace', event });
}

function onClosed(work: Work, connection: ConnectionId): void {
  work.connections = mapDelete(work.connections, String(connection));
  work.effects.push({ type: 'output', connection, message: null });
}

function close(work: Work, connection: ConnectionId): void {
  work.connections = mapDelete(work.connections, String(connection));
  work.effects.push({ type: 'close', connection });
}

function put(work: Work, connection: ConnectionId, value: ExternalConnection): void {
  work.connections = mapSet(work.connections, String(connection), value);
}
