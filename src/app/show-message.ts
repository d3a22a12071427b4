import type { MessageView } from '../projection/view.ts';
import type { Playground } from './playground.ts';
import { showPanel, showView } from './store/panels.ts';
import { setUiState } from './store/playground-store.ts';

/** Opens a message's details beside the stage or the flow. */
export function selectMessage(playground: Pick<Playground, 'store' | 'requestExplanation'>, id: number): void {
  playground.requestExplanation(null);
  setUiState(playground.store, { selected: { kind: 'message', id } });
  showPanel(playground.store, 'details');
}

/** Shows a message in the flow and expands the time around it. */
export function showInFlow({ store }: Pick<Playground, 'store'>, { sentUs }: Pick<MessageView, 'sentUs'>): void {
  const { flow } = store.getState().uiState;
  setUiState(store, { flow: { ...flow, unfolded: [...flow.unfolded, sentUs] } });
  showView(store, 'flow');
}
