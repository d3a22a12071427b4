import { codecsFor } from '../../runtime/compression/load-codecs.ts';
import { serveHistory } from '../../runtime/workers/history.ts';
import { localPorts } from '../../runtime/workers/local-port.ts';
import type { FromHistory, ToHistory } from '../../runtime/workers/messages.ts';
import type { ViewDelta } from '../../projection/view.ts';
import type { FromViewPort, ToViewPort } from '../../runtime/api/messages.ts';
import { RunShow } from '../../runtime/history-worker/show-run.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { OPENING_MOMENT_US } from '../../scenario/built-in/opening-moment.ts';

/** What the history Worker says first of the run with which the page opens: the whole view, played by the engine. */
export async function drawOpening(): Promise<ViewDelta> {
  const [conductor, historyEnd] = localPorts<ToHistory, FromHistory>();
  const [page, showEnd] = localPorts<ToViewPort, FromViewPort>();
  serveHistory(historyEnd, new RunShow(showEnd), await codecsFor({ usesZstd: false }));
  return new Promise((resolve, reject) => {
    page.onMessage((message) => (message.type === 'delta' ? resolve(message.delta) : undefined));
    conductor.onMessage((message) => (message.type === 'failed' ? reject(new Error(message.message)) : undefined));
    page.post({ type: 'want' });
    conductor.post({
      type: 'open',
      request: 1,
      scenario: firstLook,
      seed: firstLook.seed,
      line: 0,
      commands: [],
      atUs: OPENING_MOMENT_US,
    });
  });
}
