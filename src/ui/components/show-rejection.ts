import type { PlaygroundStore } from '../../app/store/playground-store.ts';
import { showNotice } from './notices.ts';

/** Says why a command was not taken. Acting before a lesson's task is no mistake, so it gets a calm hint. */
export function showRejection(store: PlaygroundStore, reason: string): void {
  showNotice({ kind: store.getState().uiState.commandsRejected === null ? 'refused' : 'hint', text: reason });
}
