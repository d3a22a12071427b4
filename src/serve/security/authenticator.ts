import {
  DecodeError,
  newReader,
  readBytes,
  readInt16,
  readInt32,
  readNullableString,
  readString,
  readTags,
} from '../../engine/protocol/codec.ts';
import { errorCode, type ErrorName } from '../../engine/protocol/errors.ts';
import { API_KEYS } from '../../engine/protocol/generated/apis.ts';
import { responseHeader, responseHeaderCodec } from '../../engine/protocol/generated/response-header.ts';
import {
  saslAuthenticateResponse,
  saslAuthenticateResponseCodec,
} from '../../engine/protocol/generated/sasl-authenticate-response.ts';
import { saslHandshakeResponseCodec } from '../../engine/protocol/generated/sasl-handshake-response.ts';
import type { ResponseFrame } from '../../engine/protocol/wire.ts';
import { MECHANISMS, type Exchange, type SaslStep, type SaslUsers } from './sasl-users.ts';

const HANDSHAKE = { apiKey: 17, minVersion: 0, maxVersion: 1 };
const AUTHENTICATE = { apiKey: 36, minVersion: 0, maxVersion: 2 };
const PREFIX_BYTES = 4;

/** The gateway's own handling of a frame. After a failure, the connection is closed once the reply has been written. */
export interface Handled {
  readonly reply: Uint8Array | null;
  /** The reason for the log, which never quotes the client's bytes. */
  readonly failure: string | null;
}

type State =
  | { readonly name: 'handshake'; readonly users: SaslUsers }
  /** After version 0 of SaslHandshake, tokens are `bare`: they have a length and no Kafka header. */
  | { readonly name: 'framed' | 'bare'; readonly exchange: Exchange }
  | { readonly name: 'authenticated' | 'disabled' | 'failed' };

/**
 * Authenticates one connection (SaslServerAuthenticator). SASL frames never become commands, so no recording and no page
 * contains them.
 */
export class Authenticator {
  private state: State;

  constructor(users: SaslUsers | null) {
    this.state = users === null ? { name: 'disabled' } : { name: 'handshake', users };
  }

  get isComplete(): boolean {
    return this.state.name === 'authenticated' || this.state.name === 'disabled';
  }

  /** Handles a frame with its length prefix, or returns null if the broker may have it. */
  intercept(frame: Uint8Array): Handled | null {
    const payload = frame.subarray(PREFIX_BYTES);
    if (this.state.name === 'bare') {
      const step = this.evaluate(this.state, payload);
      return step.ok
        ? { reply: framed(Buffer.from(step.reply)), failure: null }
        : { reply: null, failure: step.message };
    }
    try {
      return this.onRequest(payload);
    } catch (error) {
      if (error instanceof DecodeError) return { reply: null, failure: 'malformed request: it is incomplete' };
      throw error;
    }
  }

  private onRequest(payload: Uint8Array): Handled | null {
    const reader = newReader(payload);
    const [apiKey, version, correlationId] = [readInt16(reader), readInt16(reader), readInt32(reader)];
    const api = [HANDSHAKE, AUTHENTICATE].find((one) => one.apiKey === apiKey);
    if (api === undefined)
      return this.isComplete || (apiKey === API_KEYS.ApiVersions && this.state.name === 'handshake')
        ? null
        : { reply: null, failure: 'it sent a request before SASL authentication' };
    if (version < api.minVersion || version > api.maxVersion)
      return { reply: null, failure: `unsupported version ${version} of a SASL request` };
    readNullableString(reader, false);
    const isFlexible = version >= saslAuthenticateResponseCodec.flexibleFrom;
    if (isFlexible) readTags(reader, () => undefined);
    const { body, failure } =
      api === HANDSHAKE
        ? this.onHandshake(readString(reader, false), version)
        : this.onAuthenticate(readBytes(reader, isFlexible), version);
    return {
      reply: framed(responseHeaderCodec.encode(responseHeader({ correlationId }), isFlexible ? 1 : 0), body),
      failure,
    };
  }

  private onHandshake(requested: string, version: number): { body: Uint8Array; failure: string | null } {
    const encode = (error: ErrorName, mechanisms: readonly string[]): Uint8Array =>
      saslHandshakeResponseCodec.encode({ errorCode: errorCode(error), mechanisms }, version);
    if (this.state.name !== 'handshake')
      return { body: encode('ILLEGAL_SASL_STATE', []), failure: this.illegalState() };
    const mechanism = MECHANISMS.find((one) => one === requested);
    if (mechanism === undefined)
      return {
        body: encode('UNSUPPORTED_SASL_MECHANISM', MECHANISMS),
        failure: `its SASL mechanism is not one of ${MECHANISMS.join(', ')}`,
      };
    this.state = { name: version === 0 ? 'bare' : 'framed', exchange: this.state.users.startExchange(mechanism) };
    return { body: encode('NONE', MECHANISMS), failure: null };
  }

  private onAuthenticate(token: Uint8Array, version: number): { body: Uint8Array; failure: string | null } {
    const error = this.state.name === 'framed' ? 'SASL_AUTHENTICATION_FAILED' : 'ILLEGAL_SASL_STATE';
    const step: SaslStep =
      this.state.name === 'framed' ? this.evaluate(this.state, token) : { ok: false, message: this.illegalState() };
    const response = saslAuthenticateResponse(
      step.ok ? { authBytes: Buffer.from(step.reply) } : { errorCode: errorCode(error), errorMessage: step.message },
    );
    return { body: saslAuthenticateResponseCodec.encode(response, version), failure: step.ok ? null : step.message };
  }

  private evaluate({ name, exchange }: Extract<State, { exchange: Exchange }>, token: Uint8Array): SaslStep {
    const step = exchange(Buffer.from(token).toString());
    if (!step.ok) this.state = { name: 'failed' };
    else this.state = step.next === null ? { name: 'authenticated' } : { name, exchange: step.next };
    return step;
  }

  private illegalState(): string {
    return this.state.name === 'disabled'
      ? 'the client uses SASL, but the cluster has no users; add one with --sasl-user or saslUsers'
      : 'the client sent a SASL request out of order';
  }
}

/** Adds the SASL APIs to an ApiVersions response. Kafka also lists them on a listener without SASL. */
export function withSaslApis(frame: ResponseFrame): ResponseFrame {
  if (frame.api !== 'ApiVersions' || frame.body.errorCode !== 0) return frame;
  const apiKeys = [...frame.body.apiKeys, HANDSHAKE, AUTHENTICATE].sort((a, b) => a.apiKey - b.apiKey);
  return { ...frame, body: { ...frame.body, apiKeys } };
}

function framed(...parts: readonly Uint8Array[]): Uint8Array {
  const bytes = Buffer.concat([Buffer.alloc(PREFIX_BYTES), ...parts]);
  bytes.writeInt32BE(bytes.length - PREFIX_BYTES);
  return bytes;
}
