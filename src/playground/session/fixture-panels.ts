import type { Session, SessionListener } from './contract.ts';
import { fixtureClientsPanel, fixtureMetrics } from './fixture-clients-panel.ts';
import { fixtureFileContents, fixtureFiles } from './fixture-files.ts';
import { fixtureControllers, fixtureZnodes } from './fixture-znodes.ts';

/** What open panels see of the prepared picture: told once, as nothing in it changes. */
export function fixturePanels(
  listener: () => SessionListener | null,
): Pick<
  Session,
  | 'watchFiles'
  | 'watchZnodes'
  | 'watchControllers'
  | 'watchClients'
  | 'watchMetrics'
  | 'watchFlow'
  | 'watchReadings'
  | 'openMessage'
  | 'readFiles'
  | 'askWhy'
> {
  return {
    watchFiles: (watch) => {
      if (watch !== null) listener()?.files(fixtureFiles(watch));
    },
    watchZnodes: (host) => {
      if (host !== null) listener()?.znodes(fixtureZnodes(host));
    },
    watchControllers: (watch) => {
      if (watch !== null) listener()?.controllers(fixtureControllers(watch.focus));
    },
    watchClients: (watch) => {
      if (watch !== null) listener()?.clients(fixtureClientsPanel(watch));
    },
    watchMetrics: (series) => {
      if (series !== null) listener()?.metrics(fixtureMetrics(series));
    },
    readFiles: (_host, prefix) => Promise.resolve(fixtureFileContents(prefix)),
    // A prepared picture has no past and no causes.
    watchFlow: () => undefined,
    watchReadings: () => undefined,
    openMessage: () => Promise.resolve(null),
    askWhy: () => Promise.resolve(null),
  };
}
