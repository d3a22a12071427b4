import { setUiState } from '../../app/store/playground-store.ts';
import { isSimple } from '../../app/store/selectors.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { ClusterHealthStatus } from '../narrator/ClusterHealthStatus.tsx';

/** The page's last row, with the Terminal tab and, in Detailed, the cluster's health. */
export function StatusBar() {
  const { store } = usePage().playground;
  const strings = useStrings().palette;
  const isDetailed = !usePlayground(isSimple);
  return (
    <div className="status-bar">
      <button
        type="button"
        className="btn ghost terminal-tab"
        aria-haspopup="dialog"
        aria-keyshortcuts="Control+K"
        onClick={() => setUiState(store, { dialog: 'palette' })}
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
