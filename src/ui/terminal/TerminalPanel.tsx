import { memo, useId, useLayoutEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { setUiState } from '../../app/store/playground-store.ts';
import { terminalOf, type Terminal, type TerminalLine, type TerminalSession } from '../../app/terminal/terminal.ts';
import { PausedNote } from '../commands/Progress.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Prompt } from './Prompt.tsx';
import { SessionTabs } from './SessionTabs.tsx';
import '../theme/terminal.css';
import { isDefaultCluster } from '../../app/store/selectors.ts';

/** The open terminal below the timeline. Its children are shown at the end of its header. */
export function TerminalPanel({ children }: { readonly children?: ReactNode }) {
  const { playground } = usePage();
  const strings = useStrings().terminal;
  const panelId = useId();
  const terminal = terminalOf(playground);
  const session = useStore(terminal.store, ({ sessions, activeId }) => sessions.find(({ id }) => id === activeId));
  const collapse = (): void => {
    setUiState(playground.store, { isTerminalOpen: false });
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.terminal-tab')?.focus());
  };
  return (
    <section className="terminal" aria-label={strings.title}>
      <div className="terminal-head">
        <button type="button" className="btn ghost terminal-tab" aria-expanded onClick={collapse}>
          <Icon name="terminal" size={14} />
          <span>{strings.title}</span>
        </button>
        <SessionTabs terminal={terminal} panelId={panelId} />
        <span className="spacer" />
        {children}
        <button type="button" className="btn icon ghost" aria-label={strings.collapse} onClick={collapse}>
          <Icon name="chevronDown" size={12} />
        </button>
      </div>
      {session === undefined ? null : (
        <SessionScreen
          key={session.id}
          id={panelId}
          terminal={terminal}
          session={session}
          onEscape={collapse}
          welcome={<Welcome />}
        />
      )}
    </section>
  );
}

interface SessionScreenProps {
  readonly id: string;
  readonly terminal: Terminal;
  readonly session: TerminalSession;
  readonly onEscape: () => void;
  readonly welcome: ReactNode;
}

/** The distance from the end within which the output keeps following new lines. */
const FOLLOW_DISTANCE_PX = 24;

export function SessionScreen({ id, terminal, session, onEscape, welcome }: SessionScreenProps) {
  const strings = useStrings();
  const isPast = usePlayground((state) => state.time.mode === 'history');
  const log = useRef<HTMLDivElement>(null);
  const isFollowing = useRef(true);
  const { lines, status } = session;
  useLayoutEffect(() => {
    if (log.current !== null && (isFollowing.current || lines.at(-1)?.kind === 'typed'))
      log.current.scrollTop = log.current.scrollHeight;
  });
  return (
    <div id={id} className="terminal-screen" role="tabpanel" aria-label={status.command ?? strings.terminal.shell}>
      <div
        ref={log}
        className="terminal-log"
        role="log"
        aria-label={strings.terminal.output}
        tabIndex={0}
        onScroll={({ currentTarget: box }) => {
          isFollowing.current = box.scrollHeight - box.scrollTop - box.clientHeight < FOLLOW_DISTANCE_PX;
        }}
      >
        {lines.length === 0 ? welcome : null}
        {lines.map((line) => (
          <Line key={line.id} line={line} />
        ))}
      </div>
      {isPast ? (
        <p className="terminal-past">{strings.palette.inPast}</p>
      ) : status.isRunning && terminal.host.isOnCall !== true ? (
        <PausedNote />
      ) : null}
      <Prompt terminal={terminal} session={session} onEscape={onEscape} />
    </div>
  );
}

/** Explains the terminal. On the default cluster, whose names tutorials also use, it offers an empty one. */
function Welcome() {
  const { playground } = usePage();
  const strings = useStrings().terminal;
  const isDefault = usePlayground(isDefaultCluster);
  return (
    <p className="terminal-welcome">
      {strings.welcome}{' '}
      {isDefault ? (
        <button type="button" className="btn" onClick={() => playground.openScenario({ name: 'empty-cluster' })}>
          {strings.openEmpty}
        </button>
      ) : null}
    </p>
  );
}

const Line = memo(function Line({ line }: { readonly line: TerminalLine }) {
  return (
    <pre data-kind={line.kind}>
      {line.prompt === '' ? null : <span className="terminal-sign">{line.prompt}</span>}
      {line.text}
    </pre>
  );
});
