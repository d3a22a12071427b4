import { RunEnded, type ShellHost } from '../../kafka-tools/shell/host.ts';
import type { ZnodesView } from '../../projection/znodes/znodes-state.ts';
import { fileCodecs } from '../files/file-codecs.ts';
import type { Playground } from '../playground.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore } from '../store/playground-store.ts';

export type TerminalPlayground = Pick<Playground, 'store' | 'session' | 'watchZnodes'>;

/** Returns the host that runs shell commands on the page's cluster. Time passes only while the run is playing. */
export function pageHost(playground: TerminalPlayground): ShellHost {
  const { store, session } = playground;
  return {
    isInteractive: true,
    nowUs: () => store.getState().view.nowUs,
    view: () => store.getState().view,
    issue: (command) => {
      // The stage follows a new topic as soon as it exists. A lesson chooses the partition itself.
      if (command.type === 'createTopic' && store.getState().uiState.lesson === null)
        setUiState(store, { chosenPartition: `${command.topic}-0` });
      return session.send(command);
    },
    advance: (signal) => {
      const { nowUs } = store.getState().view;
      // Commands wait while the past is shown, so that seeking does not print records again.
      return waitUntil(store, ({ view, time }) => view.nowUs !== nowUs && time.mode === 'live', signal);
    },
    readTrace: (fromUs) => session.readClientTrace(fromUs),
    readLogs: (query) => session.readLogs(query),
    readFiles: (host, prefix) => session.readFiles(host, prefix),
    readZnodes: (host) => readZnodes(playground, host),
    loadCodecs: fileCodecs,
  };
}

/** Resolves once the condition holds or the signal is aborted. Rejects if another run is opened first. */
function waitUntil(
  store: PlaygroundStore,
  holds: (state: PlaygroundState) => boolean,
  signal?: AbortSignal,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const check = (): void => {
      const state = store.getState();
      if (state.view.run.scenario === '') reject(new RunEnded());
      else if (signal?.aborted === true || holds(state)) resolve();
      else return;
      unsubscribe();
      signal?.removeEventListener('abort', check);
    };
    const unsubscribe = store.subscribe(check);
    signal?.addEventListener('abort', check);
    check();
  });
}

/** Temporarily subscribes to a server's tree, then restores the Znodes panel's subscription. */
async function readZnodes(playground: TerminalPlayground, host: string): Promise<ZnodesView> {
  const { store } = playground;
  const before = store.getState().znodes?.head.host ?? null;
  if (before !== host) playground.watchZnodes(host);
  try {
    await waitUntil(store, ({ znodes }) => znodes?.head.host === host);
    const { znodes } = store.getState();
    if (znodes === null) throw new RunEnded();
    return znodes;
  } finally {
    if (before !== host) playground.watchZnodes(before);
  }
}
