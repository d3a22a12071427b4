import { acceptedVersions } from './advertised-apis.ts';
import {
  DecodeError,
  isOversizedString,
  MAX_STRING_BYTES,
  newReader,
  readInt16,
  readInt32,
  readNullableString,
  readTags,
  TrailingBytesError,
  type MessageCodec,
} from './codec.ts';
import type { Features } from './features.ts';
import { makeRequest, requestHeaderVersion } from './frames.ts';
import { apiVersionsRequest } from './generated/api-versions-request.ts';
import { API_KEYS, REQUEST_CODECS, type ApiName } from './generated/apis.ts';
import type { RequestFrame } from './wire.ts';

/** A real client's request, or the reason why its connection must be closed. */
export type ClientRequest =
  | { readonly ok: true; readonly frame: RequestFrame }
  | { readonly ok: false; readonly reason: string };

const API_NAMES = new Map((Object.keys(API_KEYS) as ApiName[]).map((api) => [API_KEYS[api], api]));

/**
 * Decodes a frame from a real client, including its int32 length prefix, and never throws for invalid bytes
 * (RequestContext.parseRequest). It accepts only the APIs and versions that brokers serve. An ApiVersions request that
 * is too new is passed on with an empty body, and the broker responds to it with UNSUPPORTED_VERSION.
 */
export function decodeClientRequest(bytes: Uint8Array, features: Features): ClientRequest {
  try {
    return decodeRequest(bytes, features);
  } catch (error) {
    if (error instanceof DecodeError) return { ok: false, reason: `malformed request: ${error.message}` };
    throw error;
  }
}

function decodeRequest(bytes: Uint8Array, features: Features): ClientRequest {
  const reader = newReader(bytes);
  const length = readInt32(reader);
  if (length !== bytes.length - reader.at)
    throw new DecodeError(`a frame of ${length} bytes, got ${bytes.length - reader.at}`);
  const [apiKey, version, correlationId] = [readInt16(reader), readInt16(reader), readInt32(reader)];
  const api = API_NAMES.get(apiKey);
  const versions = api === undefined ? null : acceptedVersions(api, features);
  if (api === undefined || versions === null) return { ok: false, reason: `unsupported API ${api ?? `key ${apiKey}`}` };
  const clientId = readNullableString(reader, false) ?? '';
  const [lowest, highest] = versions;
  if (api === 'ApiVersions' && version > highest)
    return { ok: true, frame: makeRequest({ api, version, correlationId, clientId, body: apiVersionsRequest() }) };
  if (version < lowest || version > highest)
    return { ok: false, reason: `unsupported version ${version} of ${api}; supported are ${lowest} to ${highest}` };
  if (requestHeaderVersion(api, version) >= 2) readTags(reader, () => undefined);
  const codec: MessageCodec<RequestFrame['body']> = REQUEST_CODECS[api];
  const body = decodeBody(codec, bytes.subarray(reader.at), version);
  if (length > MAX_STRING_BYTES && hasOversizedString(body))
    throw new DecodeError(`a string of more than ${MAX_STRING_BYTES} bytes`);
  // The cast is needed because TypeScript cannot correlate `api` with the body type.
  return { ok: true, frame: makeRequest({ api, version, correlationId, clientId, body }) as RequestFrame };
}

/** Decodes a body and, like Kafka, ignores the bytes after it. librdkafka sends such bytes in Metadata requests. */
function decodeBody<Body>(codec: MessageCodec<Body>, bytes: Uint8Array, version: number): Body {
  try {
    return codec.decode(bytes, version);
  } catch (error) {
    if (error instanceof TrailingBytesError) return codec.decode(bytes.subarray(0, error.messageBytes), version);
    throw error;
  }
}

/** Returns whether a message exceeds the limit on strings, which Kafka also applies to flexible versions. */
function hasOversizedString(value: unknown): boolean {
  if (typeof value === 'string') return isOversizedString(value);
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return false;
  return Object.values(value).some(hasOversizedString);
}
