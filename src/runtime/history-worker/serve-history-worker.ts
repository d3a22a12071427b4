import { codecsFor, loadCodecs } from '../compression/load-codecs.ts';
import { namesZstd } from '../compression/names-zstd.ts';
import { serveHistory } from '../workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import { runOfLink, withHeadStart } from './head-start.ts';
import type { FromViewPort, GivenRun, ToHistoryWorker, ToViewPort } from '../api/messages.ts';
import { RunShow } from './show-run.ts';
import { latePort, type LatePort } from '../workers/worker-port.ts';

/** What the history needs of its Worker. */
export interface HistoryScope {
  /** The fragment of the page's address. */
  readonly link: string;
  readonly answer: (question: number) => void;
  /** Ends the Worker with an error, which the page is told. */
  readonly die: (error: unknown) => void;
}

interface Served {
  readonly conductor: LatePort<FromHistory, ToHistory>;
  readonly view: LatePort<FromViewPort, ToViewPort>;
}

/**
 * The inside of the history Worker; answers with what takes the page's messages. A run has two channels: one to its conductor, and one to the page,
 * which asks for the view once a frame and is answered when there is news, or for a moment of the past.
 */
export function serveHistoryWorker({ link, answer, die }: HistoryScope): (message: ToHistoryWorker) => void {
  const serve = (expected: GivenRun | null): Served => {
    const [conductor, view] = [latePort<FromHistory, ToHistory>(), latePort<FromViewPort, ToViewPort>()];
    const show = new RunShow(view);
    // A channel keeps what comes before anybody listens.
    codecsFor({ usesZstd: false })
      .then((codecs) => serveHistory(withZstdInTime(withHeadStart(conductor, expected), die), show, codecs))
      .catch(die);
    return { conductor, view };
  };
  const linked = runOfLink(link);
  let served = linked === null ? null : serve(linked);
  return (message) => {
    if ('isFree' in message) {
      served?.conductor.close();
      served?.view.close();
      served = null;
      return answer(message.isFree);
    }
    served ??= serve(message.expected ?? null);
    // The page first: after a replay both have asked, and it draws while the conductor is sent the machines.
    served.view.connect(message.view);
    served.conductor.connect(message.conductor);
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
