import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ClusterError, type Cluster, type ClusterDescription, type StartCluster, type WaitOptions } from './run/api.ts';
import { logToStandardError } from './run/log.ts';
import { METHOD_NAMES, type MethodName } from './run/methods.ts';
import { ClusterThread, type Check } from './thread/cluster-thread.ts';
import { type OnIgnored, methodArguments } from './thread/method-arguments.ts';
import { plainData } from './run/parse-options.ts';

/** This module is two folders below the package root, both as source and compiled. */
const WORKER_SCRIPT = join(dirname(fileURLToPath(import.meta.url)), '../../lib/api/cluster-worker.js');

type Call = (method: MethodName, args: readonly unknown[], check?: Check) => Promise<unknown>;

export const startCluster: StartCluster = async (options = {}) => {
  // The thread validates the options, but a function cannot be sent there.
  const log = typeof options?.log === 'function' ? options.log : null;
  const thread = new ClusterThread(WORKER_SCRIPT, log ?? logToStandardError);
  try {
    await thread.call('start', [plainData(log === null ? options : { ...options, log: undefined })]);
  } catch (error) {
    await thread.terminate();
    throw error;
  }
  return clusterOf(thread, log ?? logToStandardError);
};

function clusterOf(thread: ClusterThread, log: (line: string) => void): Cluster {
  const ignored = new Set<string>();
  const call: Call = async (method, args, check) => {
    const warn: OnIgnored = (part, expected) => {
      if (!ignored.has(part)) log(`Warning: ${method} ignores ${part}. It takes ${expected}.`);
      ignored.add(part);
    };
    return await thread.call(method, methodArguments(method, args, warn), check);
  };
  let stopped: Promise<unknown> | null = null;
  const stop = async (): Promise<void> => {
    await (stopped ??= stopThread(thread));
  };
  const forwarded = METHOD_NAMES.map((name) => [name, (...args: unknown[]) => call(name, args)]);
  return {
    ...Object.fromEntries(forwarded),
    get bootstrapServers() {
      return [...thread.bootstrapServers];
    },
    waitFor: (condition, options) => waitFor(call, condition, options),
    violations: async () => (await stopped) ?? thread.call('violations', []),
    stop,
    [Symbol.asyncDispose]: stop,
  } as Cluster;
}

/** Ends the thread, and returns the final violations, which stay readable. Returns null if the thread has crashed. */
async function stopThread(thread: ClusterThread): Promise<unknown> {
  if (thread.hasEnded) return null;
  await thread.call('stop', []);
  const violations = await thread.call('violations', []);
  await thread.terminate();
  return violations;
}

/** Checks a condition in this thread, so that it can use the caller's variables and return or throw any value. */
async function waitFor(
  call: Call,
  condition: (cluster: ClusterDescription) => unknown,
  options?: WaitOptions,
): Promise<unknown> {
  if (typeof condition !== 'function') throw new ClusterError('condition: expected a function');
  let result: Promise<unknown> | undefined;
  await call('waitFor', [condition, options], (description) => {
    result = Promise.resolve(description).then((given) => condition(given));
    // An error also ends the wait, and is thrown by returning the result.
    return result.then(Boolean, () => true);
  });
  return result;
}
