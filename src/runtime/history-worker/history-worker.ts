import type { ToHistoryWorker } from '../api/messages.ts';
import { serveHistoryWorker } from './serve-history-worker.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

/** The entry point of the history Worker. */
const take = serveHistoryWorker({
  answer: (question) => self.postMessage(question),
  die: (error) => reportError(error),
});

connectToParent();
self.onmessage = (event: MessageEvent) => take(event.data as ToHistoryWorker);
