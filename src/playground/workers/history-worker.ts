import { codecsFor, loadCodecs } from '../../host/codecs/load-codecs.ts';
import { namesZstd } from '../../host/codecs/names-zstd.ts';
import { serveHistory } from '../../host/workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../../host/workers/messages.ts';
import { runOfLink, withHeadStart } from './head-start.ts';
import type { FromViewPort, GivenRun, ToHistoryWorker, ToViewPort } from './messages.ts';
import { RunShow } from './show-run.ts';
import { latePort, type LatePort } from './worker-port.ts';

/**
 * Entry of the history Worker. A run has two channels: one to its conductor, and one to the page, which asks for the view once a frame and is
 * answered when there is news, or for a moment of the past.
 */
const linked = runOfLink(self.name.slice('history'.length));
let served = linked === null ? null : serve(linked);

self.onmessage = (event: MessageEvent) => {
  const message = event.data as ToHistoryWorker;
  if (message === 'free?') {
    served?.conductor.close();
    served?.view.close();
    served = null;
    return self.postMessage('free');
  }
  served ??= serve(message.expected ?? null);
  served.conductor.connect(message.conductor);
  served.view.connect(message.view);
};

interface Served {
  readonly conductor: LatePort<FromHistory, ToHistory>;
  readonly view: LatePort<FromViewPort, ToViewPort>;
}

function serve(expected: GivenRun | null): Served {
  const [conductor, view] = [latePort<FromHistory, ToHistory>(), latePort<FromViewPort, ToViewPort>()];
  const show = new RunShow(view);
  // A channel keeps what comes before anybody listens.
  void codecsFor({ usesZstd: false }).then((codecs) => serveHistory(withZstdInTime(withHeadStart(conductor, expected)), show, codecs));
  return { conductor, view };
}

/** What names zstd waits until that is loaded, and all that comes after it. */
function withZstdInTime(port: Port<FromHistory, ToHistory>): Port<FromHistory, ToHistory> {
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
      }),
  };
}
