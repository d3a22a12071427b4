import { readFile } from 'node:fs/promises';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';

/** A server for the built page. */
export interface PageServer {
  readonly address: string;
  /** The content of each file that was served, in order. */
  readonly served: readonly { readonly path: string; readonly body: string | Buffer }[];
  /** Serves a modified file from now on, as after a new deployment. */
  change(path: string, how: (text: string) => string): void;
  /** Drops the connection of every request for these files, until it is called with null. */
  withhold(files: RegExp | null): void;
  close(): void;
}

export interface PageServerOptions {
  /** The folder of the built page. */
  readonly root?: string;
  /** Sends a file's content, for example slowly. */
  readonly send?: (response: ServerResponse, body: string | Buffer) => void;
  /** The path that the page is served under, with a slash at both ends. Other paths are not found. */
  readonly folder?: string;
  /** Code to prepend to Worker scripts, keyed by file name (`machine-worker`). */
  readonly spoil?: Readonly<Record<string, string>>;
  /** The repository path of another HTML page to serve beside it. */
  readonly beside?: string;
  /** Whether `index.html` redirects to its folder, as on many static hosts. */
  readonly redirectsIndex?: boolean;
  /** Headers to add to every file. */
  readonly headers?: Readonly<Record<string, string>>;
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
};

export async function startPageServer(options: PageServerOptions): Promise<PageServer> {
  const { folder = '/', spoil = {}, beside, redirectsIndex = false, headers = {} } = options;
  const { root = 'dist', send = (response: ServerResponse, body: string | Buffer) => void response.end(body) } =
    options;
  const served: PageServer['served'][number][] = [];
  const injected = new Set<string>();
  const changes = new Map<string, (text: string) => string>();
  let withheld: RegExp | null = null;
  const respond = async (path: string): Promise<{ readonly type: string; readonly body: string | Buffer }> => {
    if (!path.startsWith(folder)) throw new Error(`no file at ${path}`);
    const file = normalize(`/${path.slice(folder.length)}`.replace(/\/$/, '/index.html'));
    const read = await readFile(beside?.endsWith(file) === true ? beside : join(root, file));
    const body = changes.get(file)?.(read.toString('utf8')) ?? read;
    const name = Object.keys(spoil).find((worker) => file.startsWith(`/assets/${worker}-`) && file.endsWith('.js'));
    if (name !== undefined) injected.add(name);
    return {
      type: TYPES[extname(file)] ?? 'application/octet-stream',
      body: name === undefined ? body : `${spoil[name] ?? ''};\n${read.toString('utf8')}`,
    };
  };
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    if (withheld?.test(pathname) === true) return void response.destroy();
    if (redirectsIndex && pathname === `${folder}index.html`)
      return void response.writeHead(308, { location: folder }).end();
    respond(pathname).then(
      ({ type, body }) => {
        served.push({ path: pathname, body });
        send(response.writeHead(200, { 'content-type': type, ...headers }), body);
      },
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    address: `http://localhost:${(server.address() as AddressInfo).port}${folder}`,
    served,
    change: (path, how) => void changes.set(path, how),
    withhold: (files) => void (withheld = files),
    close: () => {
      server.close();
      server.closeAllConnections();
      const missed = Object.keys(spoil).filter((name) => !injected.has(name));
      if (missed.length > 0) throw new Error(`expected the page to load ${missed.join(', ')}`);
    },
  };
}
