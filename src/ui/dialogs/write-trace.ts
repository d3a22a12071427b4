import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { FromTraceWorker } from '../../app/files/trace-worker.ts';
import { RetriedWorker } from '../../downloads/retried-worker.ts';

/** A trace export in progress. */
export interface TraceExportJob {
  readonly whole: Promise<Blob>;
  stop(): void;
}

/** Replays the run in a Worker and collects its trace as JSON Lines. `onProgress` receives the virtual time reached. */
export function writeTrace(run: SharedRun, onProgress: (atUs: number) => void): TraceExportJob {
  const worker = new RetriedWorker(
    () => new Worker(new URL('../../app/files/trace-worker.ts', import.meta.url), { type: 'module', name: 'trace' }),
  );
  const parts: string[] = [];
  const whole = new Promise<Blob>((resolve, reject) => {
    worker.onmessage = (event: MessageEvent) => {
      const message = event.data as FromTraceWorker;
      if (message.type === 'lines') {
        parts.push(message.text);
        onProgress(message.atUs);
      } else if (message.type === 'done') resolve(new Blob(parts, { type: 'application/jsonl' }));
      else reject(new Error(message.message));
    };
    worker.onerror = (event) => reject(new Error(event.message));
    worker.postMessage(run);
  });
  return { whole: whole.finally(() => worker.terminate()), stop: () => worker.terminate() };
}
