import type { FromMachine, Port, ToMachine } from '../workers/messages.ts';
import { crashMessageOf, portOf } from '../workers/worker-port.ts';
import { RetriedWorker, type WorkerHandle } from '../../downloads/retried-worker.ts';

/** Starts the Worker of a machine. */
export function spawnMachine(host: string): Port<ToMachine, FromMachine> {
  const worker = new RetriedWorker(
    () =>
      new Worker(new URL('../workers/machine-worker.ts', import.meta.url), { type: 'module', name: `machine ${host}` }),
  );
  const port = portOf<ToMachine, FromMachine>(worker, () => worker.terminate());
  return withCrashMessage(port, worker, (message) => ({
    type: 'failed',
    kind: 'assertion',
    problem: null,
    message,
    stack: '',
  }));
}

/**
 * Turns the Worker's `error` event into a message on the port. A listener that is added after the crash still receives
 * it.
 */
function withCrashMessage<Out, In>(
  port: Port<Out, In>,
  worker: WorkerHandle,
  died: (message: string) => In,
): Port<Out, In> {
  let listener: ((message: In) => void) | null = null;
  let crash: In | null = null;
  worker.onerror = (event) => {
    crash = died(crashMessageOf(event));
    listener?.(crash);
  };
  return {
    ...port,
    onMessage: (handle) => {
      listener = handle;
      port.onMessage(handle);
      if (crash !== null) queueMicrotask(() => (crash === null ? undefined : handle(crash)));
    },
  };
}
