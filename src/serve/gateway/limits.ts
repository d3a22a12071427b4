import { LIMITS } from '../../engine/kernel/limits.ts';

const MIB = 1024 * 1024;

/** The limits of one cluster's gateway. docs/reference/cli.md states them. */
export const GATEWAY_LIMITS = {
  /** Further connections are closed at once. */
  connections: 1000,
  /** The clients with further ids share one machine. */
  clientIds: 100,
  requestBytes: LIMITS.requestBytes,
  /** The size of a request before authentication, as in `sasl.server.max.receive.size`. */
  unauthenticatedBytes: MIB / 2,
  /** A connection that the client has half-closed waits this long for each remaining response. */
  drainMs: 30_000,
  /** A connection is not read while it has this many requests or bytes in progress, or this many bytes to write. */
  pendingRequests: 32,
  pendingBytes: 4 * MIB,
  /** A connection is not read while the cluster's clock is this far behind its last request, so overload adds no more lag. */
  lagMs: 500,
  /** While all connections together have this many bytes in progress, each is limited to one request at a time. */
  totalPendingBytes: 128 * MIB,
  /** The connection whose incomplete request raises the sum over all connections above this is closed. */
  totalIncompleteBytes: 128 * MIB,
  /** A connection that leaves this many bytes of responses unread is closed. */
  unreadBytes: 128 * MIB,
};

export type GatewayLimits = Readonly<typeof GATEWAY_LIMITS>;
