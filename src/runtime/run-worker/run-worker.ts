import type { FromRunWorker, ToRunWorker } from '../api/messages.ts';
import { portOf, type MessageEnd } from '../workers/worker-port.ts';

/** The entry point of the run Worker, which owns the conductor, the journal and the machine Workers. */
const scope = self as unknown as MessageEnd & { close(): void };

/** Buffers messages that arrive before the handler is loaded. */
const early: MessageEvent[] = [];
scope.onmessage = (event) => void early.push(event);

const { serveRun } = await import('./serve-run.ts');
serveRun(portOf<FromRunWorker, ToRunWorker>(scope, () => scope.close()));
for (const event of early) scope.onmessage(event);
