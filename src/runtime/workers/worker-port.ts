import type { Port } from './messages.ts';
import { NOT_STARTED } from './not-started.ts';

/** What a Worker, a MessagePort and a Worker's own global scope have in common. */
export interface MessageEnd {
  postMessage(message: unknown, transfer: Transferable[]): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/** A typed port over a real message channel. `end` says what closing means for it. */
export function portOf<Out, In>(end: MessageEnd, close: () => void): Port<Out, In> {
  return {
    post: (message, transfer = []) => end.postMessage(message, transfer),
    onMessage: (handle) => {
      end.onmessage = (event: MessageEvent) => handle(event.data as In);
    },
    close,
  };
}

/** What a Worker died of. It is told by whoever asks this; the page would only hear of it again. */
export function deathOf(event: ErrorEvent): string {
  event.preventDefault();
  return event.message === '' || event.message === undefined ? NOT_STARTED : event.message;
}

export interface LatePort<Out, In> extends Port<Out, In> {
  readonly connect: (channel: MessagePort) => void;
}

/** A port that can be listened on before its channel is there. It only ever answers, so nothing is said before that. */
export function latePort<Out, In>(): LatePort<Out, In> {
  let end: MessagePort | null = null;
  let heard: MessageEnd['onmessage'] = null;
  const listen = (): void => {
    if (end !== null && heard !== null) end.onmessage = heard;
  };
  return {
    connect: (channel) => {
      end = channel;
      listen();
    },
    post: (message, transfer = []) => {
      if (end === null) throw new Error('expected a channel to answer on');
      end.postMessage(message, transfer);
    },
    onMessage: (handle) => {
      heard = (event) => handle(event.data as In);
      listen();
    },
    close: () => {
      heard = () => undefined;
      listen();
      end?.close();
    },
  };
}
