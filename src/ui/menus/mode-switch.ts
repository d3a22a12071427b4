import type { Playground } from '../../app/playground.ts';
import type { Dictionary } from '../i18n/en.ts';
import { changePreferences } from '../../app/store/playground-store.ts';
import { sameChoice } from '../context/timing-choice.ts';

/** Returns the action that restarts the scenario in the other mode, or none if it cannot run there. A lesson has its own. */
export function modeSwitchAction(playground: Playground, { controlPlane }: Dictionary) {
  const { store } = playground;
  const { view, uiState } = store.getState();
  const { otherMode: mode } = view.run;
  if (
    mode === undefined ||
    uiState.lesson !== null ||
    uiState.draftStartUs !== null ||
    !playground.session.can.manageRun
  )
    return [];
  const press = (): void => {
    changePreferences(store, { mode });
    playground.openScenario({ ...sameChoice(store.getState()), mode });
  };
  return [
    {
      id: 'mode',
      icon: 'hexagon',
      text: controlPlane.switchTo(controlPlane.versions[mode]),
      hint: controlPlane.switchHint,
      press,
    } as const,
  ];
}
