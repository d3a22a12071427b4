import { type ApiName, API_KEYS, type ResponseBodies } from '../../../protocol/generated/apis.ts';
import type { RequestFrame, ResponseFrame } from '../../../protocol/wire.ts';
import { type EnvelopeRequest, envelopeRequest } from '../../../protocol/generated/envelope-request.ts';
import { encodeFrame, decodeFrame, makeResponse } from '../../../protocol/frames.ts';
import { newReader, encodeExact, readInt16, writeInt32 } from '../../../protocol/codec.ts';
import { required } from '../../../kernel/assert.ts';
import type { EnvelopeResponse } from '../../../protocol/generated/envelope-response.ts';
import { concatBytes } from '../../../kernel/bytes.ts';

const LENGTH_PREFIX_BYTES = 4;

const API_OF_KEY: Readonly<Record<number, ApiName>> = Object.fromEntries(
  Object.entries(API_KEYS).map(([api, key]) => [key, api as ApiName]),
);

/** Wraps a client's request for the controller (KIP-590). `Simplified:` there is no principal and no client address. */
export function wrapRequest(frame: RequestFrame): EnvelopeRequest {
  return envelopeRequest({ requestData: encodeFrame(frame).subarray(LENGTH_PREFIX_BYTES) });
}

export function unwrapRequest({ requestData }: EnvelopeRequest): RequestFrame {
  const reader = newReader(requestData);
  const api = required(API_OF_KEY[readInt16(reader)], 'a known API in an envelope');
  return decodeFrame(withLengthPrefix(requestData), {
    kind: 'request',
    api,
    version: readInt16(reader),
  }) as RequestFrame;
}

/** Wraps the response to the request in an envelope. */
export function wrapResponse(envelope: EnvelopeRequest, body: ResponseBodies[ApiName]): EnvelopeResponse {
  const response = makeResponse<ApiName>(unwrapRequest(envelope), body) as ResponseFrame;
  return { errorCode: 0, responseData: encodeFrame(response).subarray(LENGTH_PREFIX_BYTES) };
}

export function unwrapResponse({ api, version }: RequestFrame, { responseData }: EnvelopeResponse): ResponseFrame {
  return decodeFrame(withLengthPrefix(required(responseData, 'a response in an envelope')), {
    kind: 'response',
    api,
    version,
  }) as ResponseFrame;
}

function withLengthPrefix(bytes: Uint8Array): Uint8Array {
  return concatBytes([encodeExact(LENGTH_PREFIX_BYTES, (writer) => writeInt32(writer, bytes.length)), bytes]);
}
