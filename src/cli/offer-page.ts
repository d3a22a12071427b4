import { ATTACH_FRAGMENT } from '../runtime/api/control.ts';
import type { ClusterOptions } from '../serve/run/api.ts';
import type { ServedCluster } from '../serve/cluster.ts';
import { HistoryWindow } from '../serve/control/history-window.ts';
import { startPageServer } from '../serve/control/page-server.ts';
import { NOT_BUILT, pageFiles } from './serve-page.ts';

/** A fixed port lets the browser remember the user's preferences. If it is taken, any free one is used. */
const PAGE_PORT = 9080;
const LOOPBACK = '127.0.0.1';

type PageOptions = Pick<ClusterOptions, 'host' | 'advertisedHost' | 'port'> & { readonly pagePort?: number };

export interface ControlAddress {
  readonly url: string;
  readonly token: string;
  /** The page's address with the token, or null if the page has not been built. */
  readonly page: string | null;
}

/** Serves the page and the HTTP API of a served cluster. */
export async function offerPage(
  { cluster, run, gateway: { securityProtocol } }: ServedCluster,
  options: PageOptions,
  log: (line: string) => void,
): Promise<ControlAddress> {
  const files = pageFiles();
  if (files === null) log(NOT_BUILT);
  const { host = LOOPBACK, advertisedHost = host, pagePort = options.port === 0 ? 0 : null } = options;
  const page = await startPageServer(
    { run, securityProtocol, window: new HistoryWindow(run), bootstrapServers: () => cluster.bootstrapServers },
    {
      cluster,
      host,
      // The browser runs on this machine, where the name that containers use may not resolve.
      addressHost: host === '0.0.0.0' || host === '::' ? LOOPBACK : host,
      advertisedHost,
      ports: pagePort === null ? [PAGE_PORT, 0] : [pagePort],
      serveFiles: files ?? ((_, response) => response.writeHead(404).end(NOT_BUILT)),
      log,
    },
  );
  const [url = '', token = ''] = page.split(`/${ATTACH_FRAGMENT}`);
  return { url, token, page: files === null ? null : page };
}
