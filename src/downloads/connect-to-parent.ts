import { setRetryPrompt } from './download.ts';
import { DOWNLOAD_FAILED, RETRY_DOWNLOADS, WORKER_STARTED } from './worker-signals.ts';

/** The part of a Worker's global scope that reaches its parent. */
export interface WorkerScope {
  postMessage(message: string): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
}

/**
 * Reports to the parent's `RetriedWorker` that this Worker has started, and passes failed downloads on to it. A Worker's entry
 * point must call this before it sets `onmessage`.
 */
export function connectToParent(scope: WorkerScope = self): void {
  const waiting: (() => void)[] = [];
  scope.addEventListener('message', (event) => {
    if (event.data !== RETRY_DOWNLOADS) return;
    event.stopImmediatePropagation();
    for (const retry of waiting.splice(0)) retry();
  });
  setRetryPrompt((error) => {
    scope.postMessage(`${DOWNLOAD_FAILED}${String(error)}`);
    return new Promise((resolve) => void waiting.push(resolve));
  });
  scope.postMessage(WORKER_STARTED);
}
