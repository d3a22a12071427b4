import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { UsageError, type Io } from '../kafka-tools/output.ts';
import { DEFAULT_PORT } from './arguments.ts';
import { join } from 'node:path';

/** This module is two folders below the package root, both as source and compiled. */
const PAGE_PATH = '../../dist/';
export const PAGE_FOLDER: string = fileURLToPath(new URL(PAGE_PATH, import.meta.url));

export const NOT_BUILT = 'the page has not been built; run `npm run build`';

interface ServeOptions {
  /** Null selects the default port, or any free one if that is taken. */
  readonly port: number | null;
  readonly opensBrowser: boolean;
}

/** Serves the built page on loopback until the process ends. */
export async function servePage({ port, opensBrowser }: ServeOptions, io: Io): Promise<void> {
  const files = pageFiles();
  if (files === null) throw new UsageError(NOT_BUILT);
  const server = createServer(files);
  const error = await listen(server, port ?? DEFAULT_PORT);
  if (error !== null) {
    if (port !== null || (await listen(server, 0)) !== null)
      throw new UsageError(`cannot listen on port ${port ?? DEFAULT_PORT}: ${error}`);
    io.err(
      `Port ${DEFAULT_PORT} is not available (${error}). Runs that were saved there do not appear on another port.`,
    );
  }
  const address = server.address();
  const url = `http://localhost:${typeof address === 'object' ? address?.port : ''}/`;
  io.out(`Highwater runs at ${url} (Ctrl+C ends it)`);
  if (opensBrowser) openBrowser(url, io);
}

/** Returns the handler that serves the built page, or null if it has not been built. */
export function pageFiles(): RequestListener | null {
  if (!existsSync(join(PAGE_FOLDER, 'index.html'))) return null;
  // `dev` looks files up on each request, so that a rebuilt page is served at once.
  const files = sirv(PAGE_FOLDER, { dev: true, etag: true });
  return (request, response) => {
    // The manual's links are relative to its folder, so a typed address needs the final slash.
    if (/^\/help(\/\w\w)?$/.test(request.url ?? '')) response.writeHead(302, { location: `${request.url}/` }).end();
    else files(request, response);
  };
}

/** Starts listening on loopback, and returns the error code if that fails. */
async function listen(server: Server, port: number): Promise<string | null> {
  try {
    await once(server.listen(port, 'localhost'), 'listening');
    return null;
  } catch (error) {
    if (error instanceof Error && 'code' in error) return String(error.code);
    throw error;
  }
}

/** Opens an address in the user's browser, except in CI or with `BROWSER=none`. */
export function openBrowser(url: string, io: Io): void {
  if (process.env['CI'] !== undefined || process.env['BROWSER'] === 'none') return;
  const [command, ...args]: readonly [string, ...string[]] =
    process.platform === 'darwin'
      ? ['open', url]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '""', url]
        : ['xdg-open', url];
  spawn(command, args, { stdio: 'ignore', detached: true })
    .on('error', () => io.out('Open that address in a browser.'))
    .unref();
}
