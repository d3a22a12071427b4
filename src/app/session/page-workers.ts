import type { GivenRun, ToHistoryWorker } from '../../runtime/api/messages.ts';
import { deathOf } from '../../runtime/workers/worker-port.ts';

/** The Workers of one run, and the page's ends of the two channels to its history. */
export interface RunWorkers {
  readonly run: Worker;
  readonly conductor: MessagePort;
  readonly view: MessagePort;
}

/** Where the page gets its Workers. */
export interface PageWorkers {
  /** Starts those of the first run before anybody needs them. `link`: the fragment of the address. */
  readonly startAhead: (link: string) => void;
  /** For the run that begins now; the history leaves the one before. `expected`: what it will be asked to open, if that is known; one that was started ahead goes by its link. Throws where the browser refuses Workers. */
  readonly take: (expected: GivenRun | null, historyDied: (message: string) => void) => RunWorkers;
}

/** A history that does not answer within this time is busy with the run before, and is not waited for. */
const PATIENCE_MS = 300;

/** Each run has a Worker of its own to drive it. The history Worker stays from run to run: it has the engine compiled, and replays twice as fast. */
export function pageWorkers(
  spawnRun: () => Worker = spawnRunWorker,
  spawnHistory: (link: string) => Worker = spawnHistoryWorker,
): PageWorkers {
  let ahead: RunWorkers | null = null;
  let history: Worker | null = null;
  /** Tells the run that the history serves; null while it serves none. */
  let died: ((message: string) => void) | null = null;
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let questionCount = 0;
  const newHistory = (link = ''): Worker => {
    history?.terminate();
    const worker = spawnHistory(link);
    worker.addEventListener('error', (event) => {
      if (history !== worker) return;
      history = null;
      worker.terminate();
      const message = deathOf(event);
      died?.(message);
    });
    history = worker;
    return worker;
  };
  const start = (expected: GivenRun | null, historyDied: (message: string) => void, link = ''): RunWorkers => {
    const [conductor, view] = [new MessageChannel(), new MessageChannel()];
    const serve = (worker: Worker): void => {
      clearTimeout(waiting);
      worker.onmessage = null;
      died = historyDied;
      worker.postMessage({ conductor: conductor.port2, view: view.port2, expected } satisfies ToHistoryWorker, [
        conductor.port2,
        view.port2,
      ]);
    };
    const known = history;
    died = null;
    clearTimeout(waiting);
    if (known === null) serve(newHistory(link));
    else {
      const question = ++questionCount;
      // Twice, so that an answer that came while the page was busy is heard first.
      waiting = setTimeout(() => (waiting = setTimeout(() => serve(newHistory()), PATIENCE_MS / 2)), PATIENCE_MS / 2);
      known.onmessage = ({ data }) => (history === known && data === question ? serve(known) : undefined);
      known.postMessage({ isFree: question } satisfies ToHistoryWorker);
    }
    return { run: spawnRun(), conductor: conductor.port1, view: view.port1 };
  };
  const giveUpAhead = (): void => {
    ahead?.run.terminate();
    ahead = null;
  };
  return {
    startAhead: (link) => {
      try {
        ahead = start(null, giveUpAhead, link);
        ahead.run.addEventListener('error', giveUpAhead);
      } catch {
        // `take` meets the same refusal, when there is a page to tell it on.
      }
    },
    take: (expected, historyDied) => {
      const workers = ahead;
      if (workers === null) return start(expected, historyDied);
      [ahead, died] = [null, historyDied];
      return workers;
    },
  };
}

function spawnRunWorker(): Worker {
  return new Worker(new URL('../../runtime/run-worker/run-worker.ts', import.meta.url), {
    type: 'module',
    name: 'run',
  });
}

/** The link comes with its name: a browser holds back the first message to a Worker until the page has time for it, which is when that has been drawn. */
function spawnHistoryWorker(link: string): Worker {
  return new Worker(new URL('../../runtime/history-worker/history-worker.ts', import.meta.url), {
    type: 'module',
    name: `history${link}`,
  });
}
