import type { FromMachine, Port, ToMachine } from '../workers/messages.ts';
import { deathOf, portOf } from '../workers/worker-port.ts';

/** Starts the Worker of a machine. */
export function spawnMachine(host: string): Port<ToMachine, FromMachine> {
  const worker = new Worker(new URL('../workers/machine-worker.ts', import.meta.url), {
    type: 'module',
    name: `machine ${host}`,
  });
  const port = portOf<ToMachine, FromMachine>(worker, () => worker.terminate());
  return withDeath(port, worker, (message) => ({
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
function withDeath<Out, In>(port: Port<Out, In>, worker: Worker, died: (message: string) => In): Port<Out, In> {
  let tell: ((message: In) => void) | null = null;
  let death: In | null = null;
  worker.addEventListener('error', (event) => {
    death = died(deathOf(event));
    tell?.(death);
  });
  return {
    ...port,
    onMessage: (handle) => {
      tell = handle;
      port.onMessage(handle);
      if (death !== null) queueMicrotask(() => (death === null ? undefined : handle(death)));
    },
  };
}
