import type { FromHistory, FromMachine, Port, ToHistory, ToMachine } from '../../host/workers/messages.ts';
import { portOf } from './worker-port.ts';

/** Starts the Workers of these machines at once. Answers with what hands each out, once; whoever else is asked for gets a new one. */
export function machinesAhead(hosts: readonly string[]): (host: string) => Port<ToMachine, FromMachine> {
  const waiting = new Map(hosts.map((host) => [host, spawnMachine(host)]));
  return (host) => {
    const port = waiting.get(host) ?? spawnMachine(host);
    waiting.delete(host);
    return port;
  };
}

function spawnMachine(host: string): Port<ToMachine, FromMachine> {
  const worker = new Worker(new URL('./machine-worker.ts', import.meta.url), { type: 'module', name: `machine ${host}` });
  const port = portOf<ToMachine, FromMachine>(worker, () => worker.terminate());
  return withDeath(port, worker, (message) => ({ type: 'failed', kind: 'assertion', problem: null, message, stack: '' }));
}

/** A history Worker that reads its script, until it is given its channel to the page. */
export type StartedHistory = (viewPort: MessagePort) => Port<ToHistory, FromHistory>;

/** The history Worker gets two channels: one to us, one to the page. */
export function startHistory(): StartedHistory {
  const worker = new Worker(new URL('./history-worker.ts', import.meta.url), { type: 'module', name: 'history' });
  const channel = new MessageChannel();
  const port = withDeath<ToHistory, FromHistory>(
    portOf<ToHistory, FromHistory>(channel.port1, () => worker.terminate()),
    worker,
    (message) => ({ type: 'failed', message, stack: '' }),
  );
  return (viewPort) => {
    worker.postMessage({ conductor: channel.port2, view: viewPort }, [channel.port2, viewPort]);
    return port;
  };
}

/** A Worker that dies says so itself no longer. Whoever listens only later is told then. */
function withDeath<Out, In>(port: Port<Out, In>, worker: Worker, died: (message: string) => In): Port<Out, In> {
  let tell: ((message: In) => void) | null = null;
  let death: In | null = null;
  worker.addEventListener('error', (event) => {
    // It is told here; the page would only hear of it again.
    event.preventDefault();
    death = died(event.message === '' || event.message === undefined ? 'The Worker could not be started, or died.' : event.message);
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
