import { crashMessageOf } from '../../runtime/workers/worker-port.ts';
import type { CallResponse, Service } from './serve-calls.ts';
import type { WorkerHandle } from '../../downloads/retried-worker.ts';

/** A Worker that handles calls in order. A call never settles once the Worker is terminated. */
export interface ServiceClient<T extends Service<T>> {
  call<Method extends keyof T>(method: Method, argument: Parameters<T[Method]>[0]): Promise<ReturnType<T[Method]>>;
  terminate(): void;
}

/** Each Worker holds its own copy of the cluster, so their number is bounded. */
const MAX_WORKERS = 8;

/** Returns the size of a pool of Workers. With more than two cores, one is left for the page. */
export function workerCountFor(cores: number): number {
  return Math.min(MAX_WORKERS, cores > 2 ? cores - 1 : Math.max(1, cores));
}

export function serviceClient<T extends Service<T>>(worker: WorkerHandle): ServiceClient<T> {
  const waiting: ((response: CallResponse) => void)[] = [];
  let crash: CallResponse | null = null;
  worker.onmessage = ({ data }: MessageEvent<CallResponse>) => waiting.shift()?.(data);
  worker.onerror = (event) => {
    crash = { error: crashMessageOf(event) };
    for (const answer of waiting.splice(0)) answer(crash);
  };
  return {
    call: async (method, argument) => {
      worker.postMessage({ method, argument });
      const response = crash ?? (await new Promise<CallResponse>((resolve) => void waiting.push(resolve)));
      if ('error' in response) throw new Error(response.error);
      return response.result as never;
    },
    terminate: () => worker.terminate(),
  };
}
