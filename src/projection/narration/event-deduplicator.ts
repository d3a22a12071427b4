import type { TraceEvent } from '../view.ts';

/** Filters out events that several machines report, so that only the first report is shown. */
export interface EventDeduplicator {
  isFirstReport(event: TraceEvent): boolean;
}

export function newEventDeduplicator(): EventDeduplicator {
  const told = new Set<string>();
  return {
    isFirstReport(event) {
      // Every ZooKeeper server emits this event when it applies the transaction.
      if (event.type !== 'ZooKeeperSessionClosed') return true;
      if (told.has(event.sessionId)) return false;
      told.add(event.sessionId);
      return true;
    },
  };
}
