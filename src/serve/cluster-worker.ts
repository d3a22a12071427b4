import { parentPort } from 'node:worker_threads';
import { required } from '../engine/kernel/assert.ts';
import { isObject } from '../scenario/format/schema.ts';
import { serveCluster } from './cluster.ts';
import {
  ClusterError,
  type Cluster,
  type ClusterDescription,
  type ClusterOptions,
  type WaitOptions,
} from './run/api.ts';
import { callMethod } from './run/methods.ts';
import type { FromCluster, Outcome, ToCluster } from './thread/messages.ts';

// This is the worker thread that `startCluster` starts. It has all timers, including those of timeouts.

type Call = Extract<ToCluster, { type: 'call' }>;

const port = required(parentPort ?? undefined, 'a parent thread');
const post: (message: FromCluster) => void = port.postMessage.bind(port);
/** The `waitFor` calls whose condition the caller's thread is checking. */
const checks = new Map<number, (isDone: boolean) => void>();
let started: Cluster | undefined;

port.on('message', (message: ToCluster) => {
  if (message.type === 'checked') checks.get(message.id)?.(message.isDone);
  else void respondTo(message);
});

async function respondTo(call: Call): Promise<void> {
  const outcome = await perform(call).then(
    (value): Outcome => ({ ok: true, value }),
    (error: Error): Outcome => ({
      ok: false,
      message: error.message,
      cause: error instanceof ClusterError ? null : error,
    }),
  );
  checks.delete(call.id);
  post({ type: 'done', id: call.id, outcome, bootstrapServers: started?.bootstrapServers ?? [] });
}

async function perform({ id, method, args }: Call): Promise<unknown> {
  const [first, second] = args;
  if (method === 'start') {
    const log = (line: string): void => post({ type: 'log', line });
    const options = isObject(first) && first['log'] === undefined ? { ...first, log } : first;
    started = (await serveCluster(options as ClusterOptions)).cluster;
    return undefined;
  }
  const cluster = required(started, 'a started cluster');
  if (method !== 'waitFor') return callMethod(cluster, method, args);
  const condition = (description: ClusterDescription): Promise<boolean> =>
    new Promise((resolve) => {
      checks.set(id, resolve);
      post({ type: 'check', id, description });
    });
  return cluster.waitFor(Object.assign(condition, { toString: () => first }), second as WaitOptions | undefined);
}
