import type { FromRunWorker, ToRunWorker } from '../api/messages.ts';
import { portOf, type MessageEnd } from '../workers/worker-port.ts';
import { serveRun } from './serve-run.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

/** The entry point of the run Worker, which owns the conductor, the journal and the machine Workers. */
const scope = self as unknown as MessageEnd & { close(): void };

connectToParent();
serveRun(portOf<FromRunWorker, ToRunWorker>(scope, () => scope.close()));
