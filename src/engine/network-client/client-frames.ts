import { makeRequest, type RequestParts } from '../protocol/frames.ts';
import type { ApiName } from '../protocol/generated/apis.ts';
import type { ResponseFrame, WireMessage } from '../protocol/wire.ts';
import type { NetworkClientConfig } from './contract.ts';

/** Builds a request with the client's `client.id` in its header. */
export function requestFrame<Api extends ApiName>(
  { clientId, configuredClientId }: NetworkClientConfig,
  { api, version, correlationId, body }: Omit<RequestParts<Api>, 'clientId'>,
): WireMessage {
  const frame = makeRequest({ api, version, correlationId, clientId: configuredClientId ?? clientId, body });
  // The cast is needed because TypeScript cannot correlate `api` with the body type.
  return (configuredClientId === undefined ? frame : { ...frame, machineName: clientId }) as WireMessage;
}

/** Returns a response's throttle time. Only the APIs that byte-rate quotas apply to can have one. */
export function throttleTimeOf({ api, body }: ResponseFrame): number {
  return api === 'Produce' || api === 'Fetch' || api === 'ShareFetch' ? body.throttleTimeMs : 0;
}
