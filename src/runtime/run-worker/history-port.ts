import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import { portOf } from '../workers/worker-port.ts';

export interface HistoryPort {
  readonly over: (end: MessagePort) => Port<ToHistory, FromHistory>;
  /** Called when the page, which owns the history Worker, reports that it crashed. */
  readonly died: (message: string) => void;
}

/**
 * Creates the conductor's port to the history Worker. A crash is delivered as a `failed` message, even to a listener
 * that is added later.
 */
export function historyPort(): HistoryPort {
  let died: HistoryPort['died'] = () => undefined;
  const crash = new Promise<string>((resolve) => (died = resolve));
  return {
    died,
    over: (end) => {
      const port = portOf<ToHistory, FromHistory>(end, () => end.close());
      return {
        ...port,
        onMessage: (handle) => {
          port.onMessage(handle);
          void crash.then((message) => handle({ type: 'failed', message, stack: '' }));
        },
      };
    },
  };
}
