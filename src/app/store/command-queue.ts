import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from './playground-store.ts';

export interface CommandQueue {
  /** Issues a command at once. */
  readonly send: Session['send'];
  /**
   * Calls `issue` once the view shows every earlier command. Use it for commands that take a free name or a count from
   * the view, which lags behind.
   */
  readonly enqueue: (issue: () => void) => void;
  /** Drops what is queued, because another run opens. */
  readonly clear: () => void;
}

export function commandQueue(store: PlaygroundStore, send: Session['send']): CommandQueue {
  const queued: (() => void)[] = [];
  /** The commands that the view does not show yet. An id is infinite until the run has accepted the command. */
  const unshown = new Set<{ id: number }>();
  let isIssuing = false;
  const advance = (): void => {
    for (const command of unshown) if (command.id <= store.getState().view.commands.lastId) unshown.delete(command);
    if (store.getState().isSending !== unshown.size > 0) store.setState({ isSending: unshown.size > 0 });
    // A caller may change the store before it sends its commands.
    if (isIssuing) return;
    isIssuing = true;
    try {
      while (unshown.size === 0 && queued.length > 0) queued.shift()?.();
    } finally {
      isIssuing = false;
    }
  };
  store.subscribe(({ time }, before) => {
    // After a rewind or an undo, the view may never show them.
    if (time.mode !== 'live' && before.time.mode === 'live') unshown.clear();
    advance();
  });
  return {
    send: async (command) => {
      const sent = { id: Infinity };
      unshown.add(sent);
      store.setState({ isSending: true });
      try {
        const outcome = await send(command);
        if (outcome.ok) sent.id = outcome.commandId;
        return outcome;
      } finally {
        if (sent.id === Infinity) unshown.delete(sent);
        advance();
      }
    },
    enqueue: (issue) => {
      queued.push(issue);
      advance();
    },
    clear: () => {
      queued.length = 0;
      unshown.clear();
    },
  };
}
