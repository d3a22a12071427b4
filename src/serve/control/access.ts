import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { CONTROL_PATH } from '../../runtime/api/control.ts';
import { isSameSecret } from '../security/sasl-users.ts';

export interface Rejection {
  readonly status: 400 | 401 | 403 | 404 | 405 | 413 | 500 | 503;
  readonly reason: string;
}

/**
 * Rejects a request for a host name other than `localhost` and `hostNames`. Another site can point its own name at this
 * machine (DNS rebinding), but its requests then carry that name. IP addresses cannot be rebound, so all are allowed.
 */
export function checkHost({ headers }: IncomingMessage, hostNames: readonly string[]): Rejection | null {
  const [, bracketed, plain] = /^(?:\[([^\]]+)\]|([^:]+))(?::\d+)?$/.exec(headers.host ?? '') ?? [];
  const host = (bracketed ?? plain ?? '').toLowerCase();
  const isAllowed = isIP(host) !== 0 || ['localhost', ...hostNames].some((name) => name.toLowerCase() === host);
  return isAllowed ? null : { status: 403, reason: 'The Host header does not name this server.' };
}

/** Rejects a WebSocket request unless it comes from this server's own page and has the token. */
export function checkControlRequest({ headers, url = '' }: IncomingMessage, token: string): Rejection | null {
  const [path, query] = url.split('?');
  if (path !== CONTROL_PATH) return { status: 404, reason: `The control connection is at ${CONTROL_PATH}.` };
  if (headers.origin !== `http://${headers.host}`)
    return { status: 403, reason: "The Origin header does not name this server's page." };
  return isSameSecret(new URLSearchParams(query).get('token') ?? '', token)
    ? null
    : { status: 401, reason: 'The token is missing or wrong. Open the address that highwater serve printed.' };
}

/** Rejects a request to the HTTP API that lacks the token or comes from another site's page. Programs send no Origin. */
export function checkApiRequest({ headers }: IncomingMessage, token: string): Rejection | null {
  if (headers.origin !== undefined && headers.origin !== `http://${headers.host}`)
    return { status: 403, reason: "The Origin header does not name this server's page." };
  return isSameSecret(/^Bearer +(.*)$/i.exec(headers.authorization ?? '')?.[1] ?? '', token)
    ? null
    : {
        status: 401,
        reason: 'The token is missing or wrong. Send HIGHWATER_TOKEN in the header "Authorization: Bearer TOKEN".',
      };
}
