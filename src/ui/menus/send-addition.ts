import type { Playground } from '../../app/playground.ts';
import { setUiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { sendCommands } from './use-send.ts';

/** Returns the commands that add a broker, a topic, a partition or clients in the given state. */
export type Addition = (state: PlaygroundState) => readonly Command[];

/** Queues an addition, and opens the group that it adds to. */
export function sendAddition(playground: Playground, addition: Addition): void {
  playground.enqueue(() => {
    const commands = addition(playground.store.getState());
    const [first] = commands;
    if (first === undefined) return;
    if (first.type === 'addConsumer' || first.type === 'addShareConsumer')
      setUiState(playground.store, { chosenGroup: first.config.group ?? null });
    sendCommands(playground, commands);
  });
}
