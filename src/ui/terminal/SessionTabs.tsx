import { useStore } from 'zustand';
import { MAX_SESSIONS, type Terminal } from '../../app/terminal/terminal.ts';
import { Icon } from '../components/Icon.tsx';
import { useStrings } from '../context/playground-context.tsx';

/** One tab for each session, named after its command, and the buttons that add and close a session. */
export function SessionTabs({ terminal, panelId }: { readonly terminal: Terminal; readonly panelId: string }) {
  const strings = useStrings().terminal;
  const { sessions, activeId } = useStore(terminal.store);
  return (
    <>
      <div className="terminal-sessions" role="tablist" aria-label={strings.sessions}>
        {sessions.map(({ id, status }) => (
          <button
            key={id}
            ref={id === activeId ? scrollIntoView : undefined}
            type="button"
            role="tab"
            aria-selected={id === activeId}
            aria-controls={id === activeId ? panelId : undefined}
            data-running={status.isRunning}
            onClick={() => terminal.select(id)}
          >
            {status.command ?? strings.shell}
            {status.isRunning ? <small> {strings.running(status.recordCount)}</small> : null}
          </button>
        ))}
      </div>
      <button
        type="button"
        className="btn icon ghost"
        aria-label={strings.addSession}
        disabled={sessions.length >= MAX_SESSIONS}
        onClick={() => terminal.addSession()}
      >
        <Icon name="plus" size={13} />
      </button>
      {sessions.length === 1 ? null : (
        <button
          type="button"
          className="btn icon ghost"
          aria-label={strings.closeSession}
          onClick={() => terminal.closeSession(activeId)}
        >
          <Icon name="cross" size={13} />
        </button>
      )}
    </>
  );
}

function scrollIntoView(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}
