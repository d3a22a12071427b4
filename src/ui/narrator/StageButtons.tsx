import { showLevel } from '../../app/store/levels.ts';
import { isFirstScreen, showsNetwork } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { InspectorButton } from '../components/InspectorButton.tsx';

/** The Details switch and the Inspector's button, which the first screen keeps back. */
export function StageButtons() {
  const hasDetails = usePlayground((state) => state.uiState.level === 'replicas' && !showsNetwork(state));
  if (usePlayground(isFirstScreen)) return null;
  return (
    <>
      {hasDetails ? <DetailsSwitch /> : null}
      <InspectorButton />
    </>
  );
}

function DetailsSwitch() {
  const { store } = usePage().playground;
  const { levels } = useStrings();
  const isOn = usePlayground(({ uiState }) => uiState.showsDetails);
  return (
    <button
      type="button"
      role="switch"
      className="details-switch"
      aria-checked={isOn}
      title={levels.detailsHint}
      onClick={() => showLevel(store, { level: 'replicas', showsDetails: !isOn })}
    >
      <i />
      {levels.details}
    </button>
  );
}
