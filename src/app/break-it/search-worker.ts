import type { SearchService } from './search-service.ts';

export interface ToSearchWorker {
  readonly method: keyof SearchService;
  readonly argument: unknown;
}

export type FromSearchWorker = { readonly result: unknown } | { readonly error: string };

// The engine awaits the codecs at load time. With a static import, the Worker would miss the first message.
const service = import('./search-service.ts').then(({ searchService }) => searchService());

const post = (message: FromSearchWorker): void => globalThis.postMessage(message);

globalThis.onmessage = ({ data: { method, argument } }: MessageEvent<ToSearchWorker>): void => {
  service
    .then((loaded) => post({ result: loaded[method](argument as never) }))
    .catch((error: unknown) => post({ error: error instanceof Error ? error.message : String(error) }));
};
