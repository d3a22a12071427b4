import { hasDetails, showLevel } from '../../app/store/levels.ts';
import { sidePanelOf, toggleSteps } from '../../app/store/panels.ts';
import { Icon } from '../components/Icon.tsx';
import { isFirstScreen } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { InspectorButton } from '../components/InspectorButton.tsx';

/** The buttons of the steps and the Inspector, and the Details switch, which the first screen keeps back. */
export function StageButtons() {
  const hasSwitch = usePlayground(hasDetails);
  if (usePlayground(isFirstScreen)) return null;
  return (
    <>
      <StepsButton />
      {hasSwitch ? <DetailsSwitch /> : null}
      <InspectorButton />
    </>
  );
}

/** A lesson's paragraphs are its steps. */
function StepsButton() {
  const { store } = usePage().playground;
  const { button } = useStrings().narrator.stepList;
  const isOpen = usePlayground((state) => sidePanelOf(state) === 'steps');
  const hasStory = usePlayground(({ uiState, view }) => uiState.lesson === null && view.commands.action !== null);
  if (!hasStory && !isOpen) return null;
  return (
    <button
      type="button"
      className="btn steps-button"
      title={button}
      aria-expanded={isOpen}
      onClick={() => toggleSteps(store)}
    >
      <Icon name="list" size={14} />
      <span>{button}</span>
    </button>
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
      onClick={() => showLevel(store, { level: store.getState().uiState.level, showsDetails: !isOn })}
    >
      <i />
      {levels.details}
    </button>
  );
}
