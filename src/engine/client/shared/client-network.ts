import { mapSet } from '../../kernel/persistent-map.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { SystemEffect } from '../../kernel/system.ts';
import type { NetworkEvent, NodeAddress } from '../../network-client/contract.ts';
import type { NetworkClientState, NetworkResult } from '../../network-client/network-client.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { ClientTrace } from '../trace.ts';
import {
  applyMetadata,
  maybeUpdate,
  METADATA_TAG,
  onNodeChange,
  onUpdateFailed,
  requestUpdate,
  updateLastSeenEpoch,
  updateLeadership,
  type ClientMetadata,
  type LeaderHint,
} from './metadata.ts';
import { traceMetadata, traceMetadataErrors } from './trace-metadata.ts';

/** The working state common to all clients: the network client, cached metadata and client id. */
export interface ClientWork {
  readonly state: { net: NetworkClientState; metadata: ClientMetadata; readonly config: { readonly clientId: string } };
  readonly scope: Scope<SystemEffect<WireMessage, ClientTrace>>;
}

/** The result of a client request. Metadata responses are included after they have been applied. */
export type RequestEvent = Extract<NetworkEvent, { type: 'response' | 'failed' | 'sent' }>;

/**
 * Applies a network result and handles metadata updates (NetworkClient.poll with its MetadataUpdater). `onRequest`
 * receives the request events in order.
 */
export function applyNetworkResult<Work extends ClientWork>(
  work: Work,
  result: NetworkResult,
  onRequest: (work: Work, event: RequestEvent) => void,
): void {
  work.state.net = result.client;
  for (const event of result.events) {
    // The admin client replaces its state while it handles an event.
    const { state } = work;
    if (event.type === 'nodeLost') state.metadata = onNodeChange(requestUpdate(state.metadata));
    else if (event.type === 'nodeReady' && event.isController === true) onControllerListener(work);
    else if (event.type === 'nodeReady') state.metadata = onNodeChange(state.metadata);
    else if (event.type === 'failed' && event.tag === METADATA_TAG)
      state.metadata = onUpdateFailed(state.metadata, work.scope.context.nowUs);
    else {
      if (event.type === 'response' && event.frame.api === 'Metadata') {
        traceMetadataErrors(work.scope, state.config.clientId, event.frame.body);
        setMetadata(work, applyMetadata(state.metadata, event.frame.body, work.scope.context.nowUs));
      }
      onRequest(work, event);
    }
  }
}

/**
 * Fails the topics of a client whose bootstrap server is a controller, which does not support Metadata. `Simplified:` the
 * client keeps trying. A consumer's application catches the exception, and it is not fatal for an idempotent producer.
 */
function onControllerListener({ state, scope }: ClientWork): void {
  const error = 'UNSUPPORTED_VERSION';
  let { topics } = state.metadata;
  for (const topic of state.metadata.wanted) {
    topics = mapSet(topics, topic, { name: topic, topicId: ZERO_UUID, error, partitions: [] });
    scope.effects.push({
      type: 'trace',
      event: { type: 'MetadataFailed', client: state.config.clientId, topic, error },
    });
  }
  state.metadata = onNodeChange({ ...state.metadata, topics });
}

/** Requests metadata if an update is due. */
export function keepMetadataFresh(work: ClientWork): void {
  const updated = maybeUpdate(work.state, work.scope);
  work.state.net = updated.net;
  work.state.metadata = updated.metadata;
}

/** Applies the leader hints from an error response (KIP-951). */
export function applyLeaderHints(work: ClientWork, hints: readonly LeaderHint[], nodes: readonly NodeAddress[]): void {
  if (hints.length > 0) setMetadata(work, updateLeadership(work.state.metadata, hints, nodes));
}

/** Records a leader epoch that was seen without its leader (KIP-320). */
export function applySeenEpoch(work: ClientWork, seen: Omit<LeaderHint, 'leaderId'>): void {
  setMetadata(work, updateLastSeenEpoch(work.state.metadata, seen));
}

function setMetadata(work: ClientWork, metadata: ClientMetadata): void {
  const before = work.state.metadata;
  work.state.metadata = metadata;
  if (metadata !== before) traceMetadata(work.scope, work.state.config.clientId, before, metadata);
}
