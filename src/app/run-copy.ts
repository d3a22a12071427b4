import type { SharedRun } from '../scenario/links/shared-run.ts';
import { startPlayground, type Playground } from './playground.ts';
import { browserFrames } from './session/frame-scheduler.ts';
import { liveSession } from './session/live-session.ts';
import { pageWorkers, spawnHistoryWorker, spawnRunWorker } from './session/page-workers.ts';
import type { Preferences } from './store/playground-store.ts';
import type { WorkerHandle } from '../downloads/retried-worker.ts';

/** Opens a run paused, in Workers of its own. The copy touches neither storage nor the address bar. */
export function openRunCopy(run: SharedRun, preferences: Preferences): Playground {
  const workers: WorkerHandle[] = [];
  const tracked = (spawn: () => WorkerHandle) => (): WorkerHandle => {
    const worker = spawn();
    workers.push(worker);
    return worker;
  };
  const session = liveSession({
    persistsRuns: false,
    link: { ok: true, run: { ...run, traceHash: null, branch: null, look: {}, startsPaused: true } },
    loadScenarios: () => Promise.resolve([]),
    runId: null,
    clearLink: () => undefined,
    pushAddress: () => undefined,
    rememberRun: () => undefined,
    fillAddress: () => undefined,
    takeWorkers: pageWorkers(tracked(spawnRunWorker), tracked(spawnHistoryWorker)).take,
    frames: browserFrames(),
  });
  const playground = startPlayground(session, preferences);
  return {
    ...playground,
    close: () => {
      // In this order, because Chromium can keep a Worker that is terminated while it ends its own Workers.
      for (const worker of workers) worker.terminate();
      playground.close();
    },
  };
}
