import { showView } from '../../app/store/panels.ts';
import { MAIN_VIEWS } from '../../scenario/links/view-state.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';

/** Switches between the cluster and the message flow. */
export function ViewSwitch() {
  const { playground } = usePage();
  const strings = useStrings();
  const view = usePlayground((state) => state.uiState.view);
  return (
    <div className="seg view-switch" role="radiogroup" aria-label={strings.flow.view}>
      {MAIN_VIEWS.map((name) => (
        <button
          key={name}
          type="button"
          role="radio"
          aria-checked={view === name}
          onClick={() => showView(playground.store, name)}
        >
          {strings.flow[name]}
        </button>
      ))}
    </div>
  );
}
