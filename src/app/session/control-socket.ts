import { MAX_CONTROL_MESSAGE_BYTES, type FromControl, type ToControl } from '../../runtime/api/control.ts';
import { fromTaggedJson } from '../../runtime/api/tagged-json.ts';

/** The part of a browser's `WebSocket` that the page uses. */
export interface Socket {
  send(text: string): void;
  close(): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  addEventListener(type: 'close' | 'error', listener: () => void): void;
}

interface ControlSocketEvents {
  /** Called before the first message of each connection. */
  readonly connected: () => void;
  readonly received: (message: FromControl) => void;
  /** Called when a connection ends or cannot be made. It returns whether to try again. */
  readonly disconnected: () => boolean;
}

/** The page's connection to a served cluster. */
export interface ControlSocket {
  /** Closes the current connection, if any, and makes a new one. */
  readonly connect: () => void;
  /** Sends a message. Returns null, or the reason why it was not sent. */
  readonly send: (message: ToControl) => string | null;
  readonly close: () => void;
}

const FIRST_RETRY_MS = 250;
const MAX_RETRY_MS = 4000;

export function controlSocket(openSocket: () => Socket, events: ControlSocketEvents): ControlSocket {
  let current: Socket | null = null;
  let isConnected = false;
  let retryMs = FIRST_RETRY_MS;
  let retry: ReturnType<typeof setTimeout> | undefined;
  const close = (): void => {
    clearTimeout(retry);
    const previous = current;
    current = null;
    isConnected = false;
    previous?.close();
  };
  const connect = (): void => {
    close();
    const socket = openSocket();
    current = socket;
    socket.addEventListener('message', ({ data }) => {
      if (current !== socket) return;
      if (!isConnected) {
        isConnected = true;
        retryMs = FIRST_RETRY_MS;
        events.connected();
      }
      events.received(fromTaggedJson(String(data)) as FromControl);
    });
    const onEnd = (): void => {
      if (current !== socket) return;
      close();
      if (!events.disconnected()) return;
      retry = setTimeout(connect, retryMs);
      retryMs = Math.min(MAX_RETRY_MS, 2 * retryMs);
    };
    socket.addEventListener('close', onEnd);
    socket.addEventListener('error', onEnd);
  };
  const send = (message: ToControl): string | null => {
    if (current === null || !isConnected) return 'The page is not connected to the cluster.';
    const text = JSON.stringify(message);
    if (new TextEncoder().encode(text).length > MAX_CONTROL_MESSAGE_BYTES)
      return `The command is larger than ${MAX_CONTROL_MESSAGE_BYTES} bytes.`;
    current.send(text);
    return null;
  };
  return { connect, send, close };
}
