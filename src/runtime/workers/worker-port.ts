import type { Port } from './messages.ts';
import { NOT_STARTED } from './not-started.ts';

/** The interface shared by a Worker, a MessagePort and a Worker's global scope. */
export interface MessageEnd {
  postMessage(message: unknown, transfer: Transferable[]): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/** Wraps a message channel in a typed port. `close` implements closing it. */
export function portOf<Out, In>(end: MessageEnd, close: () => void): Port<Out, In> {
  return {
    post: (message, transfer = []) => end.postMessage(message, transfer),
    onMessage: (handle) => {
      end.onmessage = (event: MessageEvent) => handle(event.data as In);
    },
    close,
  };
}

/** Returns the reason for a Worker's crash, and stops the error from also propagating to the page. */
export function crashMessageOf(event: ErrorEvent): string {
  event.preventDefault();
  return event.message === '' || event.message === undefined ? NOT_STARTED : event.message;
}
