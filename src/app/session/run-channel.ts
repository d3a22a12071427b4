import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import { NOT_STARTED } from '../../runtime/workers/not-started.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { FromRunWorker, ToRunWorker } from '../../runtime/api/messages.ts';
import { crashMessageOf } from '../../runtime/workers/worker-port.ts';
import type { CommandOutcome } from '../../runtime/api/session.ts';
import { newRequests } from './requests.ts';
import { RunUnavailableError, type UnavailableReason } from './run-unavailable.ts';
import type { PastPosition } from './time-travel-controller.ts';
import type { RecentRunsAction, RecentRun } from '../../runtime/api/recent-runs.ts';
import type { WorkerHandle } from '../../downloads/retried-worker.ts';

type ResponseKind = 'commandDone' | 'shared' | 'recentRuns' | 'closed';

export interface RunChannelOptions {
  readonly onMessage: (message: Exclude<FromRunWorker, { type: ResponseKind }>) => void;
  readonly died: (message: string) => void;
}

/** The page's end of the channel to the run Worker. */
export interface RunChannel {
  /** Closes the previous run's Worker and opens a run in the new one. */
  readonly open: (worker: WorkerHandle, message: Extract<ToRunWorker, { type: 'open' }>) => void;
  /** Reports that the next run has no Worker, and fails pending requests. */
  readonly refuse: () => void;
  readonly post: (message: ToRunWorker) => void;
  readonly recentRuns: (action: RecentRunsAction) => Promise<readonly RecentRun[] | null>;
  readonly command: (command: Command, pastUs: InstantUs | null) => Promise<CommandOutcome>;
  /**
   * Returns the run up to the time from `past`, waiting for it to open if necessary. Rejects if the run becomes
   * unavailable.
   */
  readonly share: (past: () => PastPosition | null) => Promise<SharedRun>;
}

/** Creates the channel. If `mounted` is given, the Worker's messages wait for it, in order. */
export function runChannel({ onMessage: notify, died }: RunChannelOptions, mounted?: Promise<void>): RunChannel {
  const commands = newRequests<CommandOutcome>();
  const shares = newRequests<SharedRun | UnavailableReason>();
  const runLists = newRequests<readonly RecentRun[] | null>();
  let worker: WorkerHandle | null = null;
  let isOpen = false;
  let gone: UnavailableReason | null = null;
  const waiting: (() => void)[] = [];
  const post = (message: ToRunWorker, transfer: Transferable[] = []): void => worker?.postMessage(message, transfer);
  const onceOpen = (send: () => void): void => (isOpen ? send() : void waiting.push(send));
  const endShares = (reason: UnavailableReason): void => {
    gone = reason;
    waiting.length = 0;
    shares.end(reason);
    runLists.end(null);
  };
  const onMessage = (message: FromRunWorker): void => {
    if (message.type === 'failed' && !isOpen) endShares('notStarted');
    if (message.type === 'commandDone') commands.answer(message.request, message.outcome);
    else if (message.type === 'shared') shares.answer(message.request, message.run);
    else if (message.type === 'recentRuns') runLists.answer(message.request, message.runs);
    else if (message.type === 'closed') worker?.terminate();
    else notify(message);
    if (message.type !== 'opened') return;
    isOpen = true;
    for (const send of waiting.splice(0)) send();
  };
  return {
    open: (next, message) => {
      const previous = worker;
      commands.end({ ok: false, reason: 'Another run was opened.' });
      endShares('replaced');
      if (previous !== null) {
        previous.onmessage = null;
        previous.onerror = null;
        previous.postMessage({ type: 'close' } satisfies ToRunWorker);
        setTimeout(() => previous.terminate(), 300);
      }
      isOpen = false;
      gone = null;
      worker = next;
      worker.onmessage = ({ data }: MessageEvent<FromRunWorker>) => {
        if (mounted === undefined) onMessage(data);
        else mounted.then(() => (worker === next ? onMessage(data) : undefined)).catch(reportError);
      };
      worker.onerror = (event) => {
        commands.end({ ok: false, reason: 'The cluster is no longer running.' });
        endShares('died');
        died(crashMessageOf(event));
      };
      post(message, [message.historyPort]);
    },
    refuse: () => {
      endShares('notStarted');
      died(NOT_STARTED);
    },
    post: (message) => post(message),
    command: (command, pastUs) => commands.ask((request) => post({ type: 'command', request, command, pastUs })),
    recentRuns: async (action) =>
      gone === null ? runLists.ask((request) => onceOpen(() => post({ type: 'recentRuns', request, action }))) : null,
    share: async (past) => {
      if (gone !== null) throw new RunUnavailableError(gone);
      const answer = await shares.ask((request) => onceOpen(() => post({ type: 'share', request, past: past() })));
      if (typeof answer === 'string') throw new RunUnavailableError(answer);
      return answer;
    },
  };
}
