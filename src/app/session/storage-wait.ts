import type { FromRunWorker, RunChoice } from '../../runtime/api/messages.ts';

/**
 * Calls `onFree` repeatedly while no tab uses the stored runs, and says whether the user has used the page since the
 * watch began. Returns a function that ends the watch.
 */
export type WatchRunsLock = (onFree: (page: 'used' | 'untouched') => void) => () => void;

interface StorageWaitActions {
  /** Stores the open run. */
  readonly takeOver: () => void;
  /** Opens the stored run in place of its substitute. */
  readonly restore: (wanted: RunChoice) => void;
}

export interface StorageWait {
  /** Ends the wait of the previous run. */
  readonly begin: (choice: RunChoice) => void;
  /** Starts or ends the wait, as the run Worker's message requires. */
  readonly follow: (message: FromRunWorker) => void;
  /** Ends the wait until another run begins. */
  readonly stop: () => void;
}

/**
 * Waits for the stored runs while another tab keeps the open run in memory. If the page wanted a stored run and the
 * user has not touched its substitute, that run is restored. Otherwise the open run is stored as a new one.
 */
export function storageWait(watch: WatchRunsLock | undefined, { takeOver, restore }: StorageWaitActions): StorageWait {
  let choice: RunChoice | null = null;
  let areMachinesRunning = false;
  let unwatch: (() => void) | undefined;
  const stop = (): void => {
    unwatch?.();
    unwatch = undefined;
    choice = null;
  };
  const onFree: Parameters<WatchRunsLock>[0] = (page) => {
    if (choice?.kind === 'resume' && page === 'untouched') restore(choice);
    else if (areMachinesRunning) takeOver();
  };
  return {
    begin: (next) => {
      stop();
      choice = next;
    },
    follow: (message) => {
      if (message.type === 'failed') return stop();
      if (choice === null || (message.type !== 'opened' && message.type !== 'status')) return;
      if (message.status.storageReason !== 'second-tab') return stop();
      areMachinesRunning = message.status.host === 'workers';
      unwatch ??= watch?.(onFree);
    },
    stop,
  };
}
