import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';
import { decodeFrame, encodeFrame, makeRequest } from '../engine/protocol/frames.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../engine/protocol/generated/apis.ts';
import type { RequestFrame } from '../engine/protocol/wire.ts';

/** Builds a request frame with a null client id. */
export function rawRequest(
  apiKey: number,
  version: number,
  body: readonly number[] = [],
  correlationId = 7,
): Uint8Array {
  const header = Buffer.alloc(14, 0xff);
  header.writeInt32BE(10 + body.length);
  header.writeInt16BE(apiKey, 4);
  header.writeInt16BE(version, 6);
  header.writeInt32BE(correlationId, 8);
  return Uint8Array.from([...header, ...body]);
}

/** Connects to a broker's `host:port`, and closes the socket after the test. */
export async function connectTo(address: string): Promise<Socket> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const socket = connect(Number(port), hostname);
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

/** Sends a request on a connection of its own. Resolves to the response, or to null if the broker closes the connection. */
export async function exchange<Api extends ApiName>(
  address: string,
  api: Api,
  version: number,
  body: RequestBodies[Api],
): Promise<ResponseBodies[Api] | null> {
  const socket = await connectTo(address);
  socket.write(encodeFrame(makeRequest({ api, version, body, correlationId: 1, clientId: 'raw' }) as RequestFrame));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk as Buffer]);
    if (bytes.length >= 4 && bytes.length === 4 + bytes.readInt32BE())
      return decodeFrame(bytes, { kind: 'response', api, version }).body as ResponseBodies[Api];
  }
  return null;
}

/** Resolves once the broker has closed or reset the connection. */
export function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.on('error', () => resolve());
    socket.on('close', () => resolve());
    socket.resume();
  });
}

/** Resolves to `closed` once the broker has closed the connection cleanly, or else to the error's code. */
export function howItEnds(socket: Socket): Promise<string | undefined> {
  return new Promise((resolve) => {
    socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code));
    socket.on('end', () => resolve('closed'));
    socket.resume();
  });
}
