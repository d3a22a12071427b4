import { useRef } from 'react';
import type { PlaygroundState, PlaygroundStore } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { usePage } from '../../context/playground-context.tsx';
import { sendWithOutcome } from '../../menus/use-send.ts';

/** A command that Kafka rejects may never show in the view. */
const MAX_WAIT_MS = 3000;

/**
 * Returns a function that issues the command for the current state. A quick second call waits until the view shows the
 * first, because it would otherwise ask for the same name or count again.
 */
export function useRepeatableCommand(
  commandOf: (state: PlaygroundState) => Command,
  onSend: (command: Command) => void,
): () => void {
  const { playground } = usePage();
  const callCount = useRef(0);
  const issue = async (): Promise<void> => {
    const command = commandOf(playground.store.getState());
    onSend(command);
    if (await sendWithOutcome(playground, [command]).isTaken)
      await waitFor(playground.store, (state) => JSON.stringify(commandOf(state)) !== JSON.stringify(command));
    callCount.current--;
    if (callCount.current > 0) await issue();
  };
  return () => {
    callCount.current++;
    if (callCount.current === 1) void issue();
  };
}

function waitFor(store: PlaygroundStore, holds: (state: PlaygroundState) => boolean): Promise<void> {
  if (holds(store.getState())) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = (): void => {
      unsubscribe();
      clearTimeout(timer);
      resolve();
    };
    const unsubscribe = store.subscribe((state) => (holds(state) ? finish() : undefined));
    const timer = setTimeout(finish, MAX_WAIT_MS);
  });
}
