import type { Playground } from '../../../app/playground.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { sendCommands } from '../../menus/use-send.ts';
import { newShareGroup } from './topic-commands.ts';

/** Starts a share group that reads the topic, and opens its card. */
export function addShareGroup(playground: Playground, topic: string): void {
  const { groupId, commands } = newShareGroup(playground.store.getState().view, topic);
  setUiState(playground.store, { chosenGroup: groupId });
  sendCommands(playground, commands);
}
