import type { TraceEvent } from '../view.ts';

/** Filters out events that several machines report, so that only the first report is shown. */
export interface EventDeduplicator {
  isFirstReport(event: TraceEvent): boolean;
}

export function newEventDeduplicator(): EventDeduplicator {
  const entry = new Set<string>();
  return {
    isFirstReport(event) {
      // Every ZooKeeper server emits this event when it applies the transaction.
      if (event.type !== 'ZooKeeperSessionClosed') return true;
      if (entry.has(event.sessionId)) return false;
      entry.add(event.sessionId);
      return true;
    },
  };
}
