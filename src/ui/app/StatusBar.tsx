import { setUiState } from '../../app/store/playground-store.ts';
import { isSimple } from '../../app/store/selectors.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { ClusterHealthStatus } from '../narrator/ClusterHealthStatus.tsx';
import { TerminalPanel } from './lazy-chunks.ts';

/** The page's last row, with the terminal or its tab and, in Detailed, the cluster's health. */
export function StatusBar() {
  const { store } = usePage().playground;
  const strings = useStrings().terminal;
  const isDetailed = !usePlayground(isSimple);
  const isOpen = usePlayground((state) => state.uiState.isTerminalOpen);
  if (isOpen) return <TerminalPanel>{isDetailed ? <ClusterHealthStatus /> : null}</TerminalPanel>;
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
      {isDetailed ? <ClusterHealthStatus /> : null}
    </div>
  );
}
