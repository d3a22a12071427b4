import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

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

/** Resolves once the broker has closed or reset the connection. */
export function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.on('error', () => resolve());
    socket.on('close', () => resolve());
    socket.resume();
  });
}
