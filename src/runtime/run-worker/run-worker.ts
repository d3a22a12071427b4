import type { FromRunWorker, ToRunWorker } from '../api/messages.ts';
import { portOf, type MessageEnd } from '../workers/worker-port.ts';

/** Entry of the Worker that drives a run: conductor, journal, and the Workers of the machines. */
const scope = self as unknown as MessageEnd & { close(): void };

/** What the page says before there is anybody to hear it. */
const early: MessageEvent[] = [];
scope.onmessage = (event) => void early.push(event);

const { serveRun } = await import('./serve-run.ts');
serveRun(portOf<FromRunWorker, ToRunWorker>(scope, () => scope.close()));
for (const event of early) scope.onmessage(event);
