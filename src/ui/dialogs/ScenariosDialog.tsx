import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { isRunStored } from '../../app/store/selectors.ts';

/** Lists the scenarios. Choosing one starts a new run. */
export function ScenariosDialog() {
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const scenarios = usePlayground((state) => state.status?.scenarios ?? null);
  const current = usePlayground((state) => state.view.run.scenario);
  const open = (name: string): void => {
    setUiState(playground.store, { dialog: null });
    playground.openScenario({ name });
  };
  const isStored = usePlayground(isRunStored);
  return (
    <Modal title={strings.dialog.scenarios}>
      <p className="note">{isStored ? strings.dialog.scenariosHint : strings.runs.notStored}</p>
      <button
        type="button"
        className="btn"
        onClick={() => setUiState(playground.store, { dialog: 'open', given: '', givenFiles: [] })}
      >
        <Icon name="open" size={14} />
        {strings.sharing.openOwn}
      </button>
      <ul className="scenario-list">
        {(scenarios ?? []).map((scenario) => (
          <li key={scenario.name}>
            <button
              type="button"
              className="btn"
              onClick={() => open(scenario.name)}
              aria-current={scenario.name === current}
            >
              <Icon name="play" size={13} />
              <span>
                <b>{scenario.title[language]}</b>
                <span className="dim">{scenario.opening[language]}</span>
              </span>
              {scenario.name === current ? <small>{strings.dialog.current}</small> : null}
            </button>
          </li>
        ))}
      </ul>
    </Modal>
  );
}
