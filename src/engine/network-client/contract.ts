import type { ConnectionId, HostName } from '../kernel/units.ts';
import type { SystemEffect } from '../kernel/system.ts';
import type { ApiName, RequestBodies } from '../protocol/generated/apis.ts';
import type { ResponseFrame, WireMessage } from '../protocol/wire.ts';
import type { Release } from '../kernel/release.ts';

/**
 * The settings of a NetworkClient, which manages connections, correlation ids, the in-flight limit, request timeouts
 * and reconnect backoff.
 */
export interface NetworkClientConfig {
  /** Owner of its connections and timers in the process (`producer`, `controller`, `fetcher-2`, ...). */
  readonly owner: string;
  /** The client's name in trace events, and its `client.id` unless it has configured another. */
  readonly clientId: string;
  readonly configuredClientId?: string;
  readonly requestTimeoutMs: number;
  readonly reconnectBackoffMs: number;
  readonly reconnectBackoffMaxMs: number;
  readonly connectionSetupTimeoutMs: number;
  readonly maxInFlightPerConnection: number;
  /**
   * Whether each connection starts with an ApiVersions request. Clients send one, but inter-broker channels use a fixed
   * version.
   */
  readonly discoverApiVersions: boolean;
  /** The release whose API versions the client speaks. The default is 3.9. */
  readonly release?: Release;
}

export interface NodeAddress {
  /** Broker id, or a negative number for a bootstrap server. */
  readonly nodeId: number;
  readonly host: HostName;
  readonly port: number;
  /** Marks the address of another broker's listener in a container network. */
  readonly isAdvertised?: true;
  /** With this, a new connection asks the broker to confirm the cluster and the node id (KIP-1242). */
  readonly clusterId?: string;
}

export type QueuedRequest = { [Api in ApiName]: QueuedRequestOf<Api> }[ApiName];
export interface QueuedRequestOf<Api extends ApiName> {
  readonly node: NodeAddress;
  readonly api: Api;
  /** The default is the newest version of the client's release. */
  readonly version?: number;
  readonly body: RequestBodies[Api];
  /** Chosen by the caller and echoed in the resulting event. */
  readonly tag: string;
  /** False only for Produce with acks=0, which completes once it is sent. */
  readonly expectsResponse: boolean;
  /** Overrides the client's request timeout, for example for JoinGroup, which waits for all members. */
  readonly timeoutMs?: number;
}

export type NetworkEvent =
  | { readonly type: 'response'; readonly nodeId: number; readonly tag: string; readonly frame: ResponseFrame }
  /** One per request that was in flight or waiting when the connection failed. */
  | {
      readonly type: 'failed';
      readonly nodeId: number;
      readonly tag: string;
      readonly api: ApiName;
      readonly reason: 'disconnected' | 'timeout' | 'refused';
    }
  | { readonly type: 'sent'; readonly nodeId: number; readonly tag: string }
  /** A connection is ready for requests, after its handshake or at the end of a throttle time. */
  | {
      readonly type: 'nodeReady';
      readonly nodeId: number;
      readonly connection: ConnectionId;
      /** Set if a bootstrap server has turned out to be a KRaft controller's listener. */
      readonly isController?: true;
    }
  | { readonly type: 'nodeLost'; readonly nodeId: number };

/** A connection of a network client has failed, or could not be opened. The client's own closes are not traced. */
export interface NetworkTrace {
  readonly type: 'NodeDisconnected';
  readonly clientId: string;
  /** The node id at the other end, which is negative for a bootstrap server. */
  readonly peerId: number;
  readonly peer: HostName;
  readonly port: number;
  readonly reason: 'refused' | 'unknownHost' | 'wrongBroker' | 'disconnected' | 'requestTimeout' | 'setupTimeout';
}

export type NetworkEffect = SystemEffect<WireMessage, NetworkTrace>;
