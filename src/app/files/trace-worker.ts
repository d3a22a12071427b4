import { loadCodecs } from '../../runtime/compression/load-codecs.ts';
import { traceRun } from '../../runtime/in-process/run-trace.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

/** A message from the trace Worker, which replays one run and streams its trace until the page terminates it. */
export type FromTraceWorker =
  | { readonly type: 'lines'; readonly text: string; readonly atUs: number }
  | { readonly type: 'done' }
  | { readonly type: 'failed'; readonly message: string };

const post = (message: FromTraceWorker): void => self.postMessage(message);

connectToParent();
self.onmessage = (event: MessageEvent) => {
  const run = event.data as SharedRun;
  void loadCodecs()
    .then((codecs) => {
      let lines: string[] = [];
      traceRun(run, codecs, {
        line: (text) => void lines.push(text),
        progress: (atUs) => {
          post({ type: 'lines', text: lines.map((line) => `${line}\n`).join(''), atUs });
          lines = [];
        },
      });
      post({ type: 'done' });
    })
    .catch((error: unknown) => post({ type: 'failed', message: errorMessage(error) }));
};
