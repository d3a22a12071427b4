import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import { portOf } from '../workers/worker-port.ts';

export interface HistoryPort {
  readonly over: (end: MessagePort) => Port<ToHistory, FromHistory>;
  /** The page, whose Worker it is, has seen the history die. */
  readonly died: (message: string) => void;
}

/** The conductor's port to the history. A Worker that has died says nothing itself: it is said for it, also to whoever listens only later. */
export function historyPort(): HistoryPort {
  let died: HistoryPort['died'] = () => undefined;
  const death = new Promise<string>((resolve) => (died = resolve));
  return {
    died,
    over: (end) => {
      const port = portOf<ToHistory, FromHistory>(end, () => end.close());
      return {
        ...port,
        onMessage: (handle) => {
          port.onMessage(handle);
          void death.then((message) => handle({ type: 'failed', message, stack: '' }));
        },
      };
    },
  };
}
