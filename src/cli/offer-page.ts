import { printable, type Io } from '../kafka-tools/output.ts';
import { ClusterError, type ClusterOptions } from '../serve/run/api.ts';
import type { ServedCluster } from '../serve/cluster.ts';
import { HistoryWindow } from '../serve/control/history-window.ts';
import { startPageServer } from '../serve/control/page-server.ts';
import { NOT_BUILT, openBrowser, pageFiles } from './serve-page.ts';

/** A fixed port lets the browser remember the user's preferences. If it is taken, any free one is used. */
const PAGE_PORT = 9080;
const LOOPBACK = '127.0.0.1';

type PageOptions = Pick<ClusterOptions, 'host' | 'advertisedHost' | 'port'> & { readonly open: boolean };

/** Serves the page of a served cluster, and prints and opens its address. The cluster runs on if that fails. */
export async function offerPage({ cluster, run }: ServedCluster, options: PageOptions, io: Io): Promise<void> {
  const log = (line: string): void => io.err(`highwater: ${printable(line)}`);
  const serveFiles = pageFiles();
  if (serveFiles === null) return log(NOT_BUILT);
  const { host = LOOPBACK, advertisedHost = host } = options;
  try {
    const url = await startPageServer(
      { run, window: new HistoryWindow(run), bootstrapServers: () => cluster.bootstrapServers },
      {
        host,
        // The browser runs on this machine, where the name that containers use may not resolve.
        addressHost: host === '0.0.0.0' || host === '::' ? LOOPBACK : host,
        advertisedHost,
        ports: options.port === 0 ? [0] : [PAGE_PORT, 0],
        serveFiles,
        log,
      },
    );
    io.out(`Page: ${url}`);
    if (options.open) openBrowser(url, io);
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    log(error.message);
  }
}
