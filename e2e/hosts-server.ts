import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { build } from 'vite';

/** Serves an empty page and the host scripts, in which Chromium and Firefox play the runs. */
export interface HostsServer {
  readonly address: string;
  close(): void;
}

const SCRIPTS: Readonly<Record<string, string>> = {
  '/hosts-page.js': 'e2e/hosts-page.ts',
  '/machine-worker.js': 'src/runtime/workers/machine-worker.ts',
  '/history-worker.js': 'src/runtime/history-worker/history-worker.ts',
};

export async function startHostsServer(): Promise<HostsServer> {
  const scripts = new Map<string, string>();
  for (const [path, entry] of Object.entries(SCRIPTS))
    for (const [at, code] of await bundle(path, entry)) scripts.set(at, code);
  const server = createServer((request, response) => {
    const script = scripts.get(request.url ?? '');
    if (script !== undefined) return response.writeHead(200, { 'content-type': 'text/javascript' }).end(script);
    return response
      .writeHead(200, { 'content-type': 'text/html' })
      .end(
        '<!doctype html><meta charset="utf-8"><title>Hosts</title><script type="module">import * as hosts from "/hosts-page.js"; globalThis.highwaterHosts = hosts;</script>',
      );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { address: `http://localhost:${portOf(server)}/`, close: () => server.close() };
}

function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}

/** Bundles an entry as ES modules: the entry at `path`, and its lazy chunks beside it. */
async function bundle(path: string, entry: string): Promise<readonly (readonly [string, string])[]> {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: { write: false, target: 'es2024', lib: { entry, formats: ['es'], fileName: 'entry' } },
  });
  const modules: (readonly [string, string])[] = [];
  for (const output of Array.isArray(built) ? built : [built]) {
    if (!('output' in output)) continue;
    for (const chunk of output.output)
      if (chunk.type === 'chunk') modules.push([chunk.isEntry ? path : `/${chunk.fileName}`, chunk.code]);
  }
  return modules;
}
