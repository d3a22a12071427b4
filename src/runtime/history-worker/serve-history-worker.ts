import { codecsFor, loadCodecs } from '../compression/load-codecs.ts';
import { namesZstd } from '../compression/names-zstd.ts';
import { serveHistory } from '../workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import type { FromViewPort, ToHistoryWorker, ToViewPort } from '../api/messages.ts';
import { RunShow } from './show-run.ts';
import { portOf } from '../workers/worker-port.ts';

/** What the history needs of its Worker. */
export interface HistoryScope {
  readonly answer: (question: number) => void;
  /** Ends the Worker with an error, which the page is told. */
  readonly die: (error: unknown) => void;
}

/**
 * The inside of the history Worker; answers with what takes the page's messages. A run has two channels: one to its conductor, and one to the page,
 * which asks for the view once a frame and is answered when there is news, or for a moment of the past.
 */
export function serveHistoryWorker({ answer, die }: HistoryScope): (message: ToHistoryWorker) => void {
  let channels: readonly MessagePort[] = [];
  return (message) => {
    if ('isFree' in message) {
      for (const channel of channels) {
        channel.onmessage = null;
        channel.close();
      }
      channels = [];
      return answer(message.isFree);
    }
    channels = [message.conductor, message.view];
    const conductor = portOf<FromHistory, ToHistory>(message.conductor, () => message.conductor.close());
    const show = new RunShow(portOf<FromViewPort, ToViewPort>(message.view, () => message.view.close()));
    // A channel keeps what comes before anybody listens.
    codecsFor({ usesZstd: false })
      .then((codecs) => serveHistory(withZstdInTime(conductor, die), show, codecs))
      .catch(die);
  };
}

/** What names zstd waits until that is loaded, and all that comes after it. */
function withZstdInTime(port: Port<FromHistory, ToHistory>, die: HistoryScope['die']): Port<FromHistory, ToHistory> {
  let queue: Promise<void> | null = null;
  return {
    ...port,
    onMessage: (handle) =>
      port.onMessage((message) => {
        const isNamed = message.type !== 'advance' && message.type !== 'mark' && namesZstd(message);
        if (queue === null && !isNamed) return handle(message);
        const last = (queue ?? Promise.resolve()).then(async () => {
          if (isNamed) await loadCodecs();
          handle(message);
          if (queue === last) queue = null;
        });
        queue = last;
        last.catch(die);
      }),
  };
}
