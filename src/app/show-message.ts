import type { MessageView } from '../projection/view.ts';
import type { Playground } from './playground.ts';
import { showView } from './store/panels.ts';
import { inspect } from './store/selection.ts';
import { setUiState } from './store/playground-store.ts';

/** Opens a message's details beside the stage or the flow. */
export function selectMessage({ store }: Pick<Playground, 'store'>, id: number): void {
  inspect(store, { kind: 'message', id });
}

/** Shows a message in the flow and expands the time around it. */
export function showInFlow({ store }: Pick<Playground, 'store'>, { sentUs }: Pick<MessageView, 'sentUs'>): void {
  const { flow } = store.getState().uiState;
  setUiState(store, { flowOf: null, flow: { ...flow, unfolded: [...flow.unfolded, sentUs] } });
  showView(store, 'flow');
}
