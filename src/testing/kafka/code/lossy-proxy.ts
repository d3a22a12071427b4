import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { API_KEYS, type ApiName } from '../../../engine/protocol/generated/apis.ts';

/** The requests of one API that are in flight when a connection breaks, counted from 1 for one client. */
export interface InFlight {
  readonly api: ApiName;
  readonly first: number;
  readonly last: number;
}

/**
 * With `responses`, the broker handles the requests and the proxy then breaks the connection. With `requests`, the
 * broker gets nothing more on that connection, which stays open until the broker is killed.
 */
type Lost = 'requests' | 'responses';

interface PendingLoss extends InFlight {
  readonly lost: Lost;
  requestCount: number;
  readonly onLost: () => void;
}

/** Forwards loopback connections to brokers, and loses chosen messages. */
export class LossyProxy {
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #losses = new Map<string, PendingLoss>();

  /** Returns a new port that leads to a broker's port. */
  async forward(brokerPort: number): Promise<number> {
    const server = createServer({ noDelay: true }, (client) => this.#relay(client, brokerPort));
    this.#servers.push(server.unref());
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve);
    });
    return (server.address() as AddressInfo).port;
  }

  /** Calls `onLost` when the last of the messages has been lost. */
  lose(clientId: string, lost: Lost, inFlight: InFlight, onLost: () => void): void {
    this.#losses.set(clientId, { ...inFlight, lost, requestCount: 0, onLost });
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #relay(client: Socket, brokerPort: number): void {
    const broker = connect({ host: '127.0.0.1', port: brokerPort, noDelay: true });
    for (const [socket, peer] of [
      [client, broker],
      [broker, client],
    ] as const) {
      this.#sockets.add(socket);
      // A reset is passed on, as a network would do. It is expected when a process is killed.
      socket.on('error', () => peer.destroy());
      socket.on('close', () => peer.end());
    }
    /** What happens in place of a response, by correlation id. */
    const withheld = new Map<number, () => void>();
    let isCutOff = false;
    onFrames(client, (request) => {
      // The size is followed by the API key, its version, the correlation id and the client id.
      const clientId = request.toString('utf8', 14, 14 + Math.max(0, request.readInt16BE(12)));
      const loss = this.#losses.get(clientId);
      if (loss !== undefined && API_KEYS[loss.api] === request.readInt16BE(4) && ++loss.requestCount >= loss.first) {
        const isLast = loss.requestCount === loss.last;
        if (isLast) this.#losses.delete(clientId);
        isCutOff = loss.lost === 'requests';
        if (isCutOff && isLast) loss.onLost();
        withheld.set(request.readInt32BE(8), () => {
          if (!isLast) return;
          client.destroy();
          loss.onLost();
        });
      }
      if (!isCutOff) broker.write(request);
    });
    onFrames(broker, (response) => {
      const instead = withheld.get(response.readInt32BE(4));
      if (instead !== undefined) instead();
      else if (!client.destroyed) client.write(response);
    });
  }
}

/** Calls a listener with each complete message of a socket, including its size. */
function onFrames(socket: Socket, listener: (frame: Buffer) => void): void {
  let buffered = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    buffered = Buffer.concat([buffered, chunk]);
    while (buffered.length >= 4 && buffered.length >= 4 + buffered.readInt32BE(0)) {
      const sizeBytes = 4 + buffered.readInt32BE(0);
      listener(buffered.subarray(0, sizeBytes));
      buffered = buffered.subarray(sizeBytes);
    }
  });
}
