import type { Scenario } from '../../engine/world/scenario.ts';
import { parseFailure, type Parsed } from '../../scenario/format/schema.ts';
import type { CueRequest, FromLessonWorker } from './lesson-worker.ts';

export function newLessonWorker(): Worker {
  return new Worker(new URL('./lesson-worker.ts', import.meta.url), { type: 'module', name: 'lesson' });
}

/** Resolves a script's cues without blocking the page. Once `signal` is aborted, the promise never settles. */
export function resolveInWorker(request: CueRequest, signal?: AbortSignal): Promise<Parsed<Scenario>> {
  return new Promise<Parsed<Scenario>>((resolve) => {
    const worker = newLessonWorker();
    const finish = (result: Parsed<Scenario>): void => {
      worker.terminate();
      resolve(result);
    };
    signal?.addEventListener('abort', () => worker.terminate());
    worker.onerror = ({ message }) => finish(parseFailure('', message || 'the Worker that plays it did not start'));
    worker.onmessage = ({ data }: MessageEvent<FromLessonWorker>) => {
      if (data.type === 'resolved') finish(data.scenario);
      if (data.type === 'failed') finish(parseFailure('', data.message));
    };
    worker.postMessage(request);
  }).catch((error: unknown) => parseFailure('', String(error)));
}
