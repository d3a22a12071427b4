import { codecsFor, loadCodecs } from '../compression/load-codecs.ts';
import { mentionsZstd } from '../compression/mentions-zstd.ts';
import { serveHistory } from '../workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import type { FromViewPort, ToHistoryWorker, ToViewPort } from '../api/messages.ts';
import { RunPublisher } from './run-publisher.ts';
import { portOf } from '../workers/worker-port.ts';

/** The parts of the Worker scope that the history Worker uses. */
export interface HistoryScope {
  readonly answer: (question: number) => void;
  /** Terminates the Worker with an error that is reported to the page. */
  readonly die: (error: unknown) => void;
}

/**
 * Implements the history Worker and returns the handler for the page's messages. Each run has one channel to its
 * conductor and one to the page, which uses it to poll for view changes and to seek.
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
    const show = new RunPublisher(portOf<FromViewPort, ToViewPort>(message.view, () => message.view.close()));
    // The channel buffers messages until a listener is attached.
    codecsFor({ usesZstd: false })
      .then((codecs) => serveHistory(withLazyZstd(conductor, die), show, codecs))
      .catch(die);
  };
}

/** Wraps a port so that a message that mentions zstd, and all later messages, wait until zstd is loaded. */
function withLazyZstd(port: Port<FromHistory, ToHistory>, die: HistoryScope['die']): Port<FromHistory, ToHistory> {
  let queue: Promise<void> | null = null;
  return {
    ...port,
    onMessage: (handle) =>
      port.onMessage((message) => {
        const isNamed = message.type !== 'advance' && message.type !== 'mark' && mentionsZstd(message);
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
