import { setUiState } from '../../app/store/playground-store.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { ClusterHealthStatus } from '../narrator/ClusterHealthStatus.tsx';
import { InvariantsPill } from './Header.tsx';
import { TerminalPanel } from './lazy-chunks.ts';

/** The page's last row, with the terminal or its tab and whatever is wrong with the cluster. */
export function StatusBar() {
  const { store } = usePage().playground;
  const strings = useStrings().terminal;
  const isOpen = usePlayground((state) => state.uiState.isTerminalOpen);
  if (isOpen)
    return (
      <TerminalPanel>
        <Warnings />
      </TerminalPanel>
    );
  return (
    <div className="status-bar">
      <button
        type="button"
        className="btn ghost terminal-tab"
        aria-expanded={false}
        onClick={() => setUiState(store, { isTerminalOpen: true })}
      >
        <Icon name="terminal" size={14} />
        {strings.title}
        <Icon name="chevronDown" size={10} />
      </button>
      <p className="terminal-hint">{strings.tabHint}</p>
      <Warnings />
    </div>
  );
}

function Warnings() {
  return (
    <>
      <ClusterHealthStatus />
      <InvariantsPill />
    </>
  );
}
