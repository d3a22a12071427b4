import { errorMessage } from '../../engine/kernel/error-message.ts';

/** The methods that a Worker offers. Their arguments and results must be cloneable. */
export type Service<T> = { readonly [Method in keyof T]: (argument: never) => unknown };

export type CallResponse = { readonly result: unknown } | { readonly error: string };

/**
 * Answers the calls of a `ServiceClient`. The service is imported dynamically, because the engine awaits the codecs at
 * load time, and the Worker would miss a message that arrives meanwhile.
 */
export function serveCalls<T extends Service<T>>(service: Promise<T>): void {
  const post = (response: CallResponse): void => globalThis.postMessage(response);
  globalThis.onmessage = ({ data }: MessageEvent<{ readonly method: keyof T; readonly argument: never }>): void => {
    service
      .then((loaded) => post({ result: loaded[data.method](data.argument) }))
      .catch((error: unknown) => post({ error: errorMessage(error) }));
  };
}
