import type { Playground } from '../../app/playground.ts';
import type { ActionDraft } from './action.ts';
import { focusControl } from '../interactions/focus-control.ts';

/** Returns an action that opens a panel and focuses the labelled control, or one of `instead` if it is absent. */
export function controlAction(
  playground: Playground,
  {
    label,
    instead,
    open,
    ...uiState
  }: Pick<ActionDraft, 'icon'> & {
    readonly hint: string;
    readonly label: string;
    readonly instead: readonly string[];
    readonly open: () => void;
  },
): ActionDraft {
  const press = (): void => {
    playground.requestExplanation(null);
    open();
    focusControl([label, ...instead]);
  };
  return { ...uiState, id: `control ${label}`, text: `${label}…`, press };
}
