import { setUiState } from '../../../app/store/playground-store.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { useIsPanelOpen } from './use-docking.ts';

/** Opens the Inspector, which has its own button for closing. */
export function InspectorButton() {
  const { store } = usePage().playground;
  const { label } = useStrings().panel;
  if (useIsPanelOpen()) return null;
  return (
    <button
      type="button"
      className="btn inspector-button"
      title={label}
      onClick={() => setUiState(store, { panelOpen: true })}
    >
      <Icon name="panel" size={14} />
      <span>{label}</span>
    </button>
  );
}
