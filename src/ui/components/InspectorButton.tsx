import { closeInspector, openInspector, sidePanelOf } from '../../app/store/panels.ts';
import { Icon } from './Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';

/** Opens and closes the Inspector. Only a phone shows this button while the Inspector is open. */
export function InspectorButton() {
  const { store } = usePage().playground;
  const { label } = useStrings().panel;
  const isOpen = usePlayground((state) => sidePanelOf(state) === 'inspector');
  return (
    <button
      type="button"
      className="btn inspector-button"
      title={label}
      aria-expanded={isOpen}
      onClick={() => (isOpen ? closeInspector(store) : openInspector(store))}
    >
      <Icon name="panel" size={14} />
      <span>{label}</span>
    </button>
  );
}
