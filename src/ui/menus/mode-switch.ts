import type { Playground } from '../../app/playground.ts';
import type { Dictionary } from '../i18n/en.ts';
import { changePreferences } from '../../app/store/playground-store.ts';
import { sameChoice } from '../context/timing-choice.ts';

/** Returns whether the run is the user's own, and not that of a lesson, a draft or a served cluster. */
export function canReplaceRun({ store, session }: Playground): boolean {
  const { lesson, draftStartUs } = store.getState().uiState;
  return lesson === null && draftStartUs === null && session.can.manageRun;
}

/** Returns the action that restarts the scenario in the other mode, or none if it cannot run there. A lesson has its own. */
export function modeSwitchAction(playground: Playground, { controlPlane }: Dictionary) {
  const { store } = playground;
  const { otherMode: mode } = store.getState().view.run;
  if (mode === undefined || !canReplaceRun(playground)) return [];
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
