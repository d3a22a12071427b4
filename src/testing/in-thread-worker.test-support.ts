import { searchService } from '../app/break-it/search-service.ts';
import { lessonService } from '../app/lessons/lesson-service.ts';
import type { CallResponse, Service } from '../app/workers/serve-calls.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';
import type { ToHistoryWorker } from '../runtime/api/messages.ts';
import { codecsFor } from '../runtime/compression/load-codecs.ts';
import { serveHistoryWorker } from '../runtime/history-worker/serve-history-worker.ts';
import { serveRun } from '../runtime/run-worker/serve-run.ts';
import { loadPrograms } from '../runtime/workers/load-programs.ts';
import { serveMachine } from '../runtime/workers/machine-host.ts';
import type { Port } from '../runtime/workers/messages.ts';
import { openDevice } from '../runtime/workers/open-device.ts';
import { portPair } from '../runtime/workers/ports.test-support.ts';
import { WORKER_STARTED } from '../downloads/worker-signals.ts';

/** Stands in for `Worker`, and runs the code of the Worker with that name in this thread. */
export class InThreadWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;
  private readonly port: Port<unknown, unknown>;
  private readonly scope: Port<unknown, never>;

  constructor(_script: URL, { name }: { readonly name: string }) {
    [this.port, this.scope] = portPair<never, unknown>();
    this.port.onMessage((data) => this.onmessage?.({ data }));
    serve(name, this.scope);
    this.scope.post(WORKER_STARTED);
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    this.port.post(message, transfer);
  }

  terminate(): void {
    this.port.close();
    this.scope.close();
  }
}

function serve(name: string, scope: Port<unknown, never>): void {
  if (name === 'run') serveRun(scope);
  else if (name === 'history') serveHistory(scope);
  else if (name === 'lesson') serveCalls(scope, lessonService());
  else if (name === 'search') serveCalls(scope, searchService());
  else if (name.startsWith('machine ')) serveMachine(scope, { openDevice, codecsFor, programsOf: loadPrograms });
  else throw new Error(`the Worker "${name}" has no stand-in`);
}

function serveHistory(scope: Port<number, ToHistoryWorker>): void {
  const die = (error: unknown): never => {
    throw error;
  };
  scope.onMessage(serveHistoryWorker({ answer: (question) => scope.post(question), die }));
}

function serveCalls<T extends Service<T>>(
  scope: Port<CallResponse, { readonly method: keyof T; readonly argument: never }>,
  service: T,
): void {
  scope.onMessage(({ method, argument }) => {
    try {
      scope.post({ result: service[method](argument) });
    } catch (error) {
      scope.post({ error: errorMessage(error) });
    }
  });
}
