import type { Playground } from '../../../app/playground.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import { sendWithOutcome } from '../../menus/use-send.ts';

/** Returns the commands that add a partition or clients in the given state. */
export type Addition = (state: PlaygroundState) => readonly Command[];

/** A command that Kafka rejects may never show in the view. */
const MAX_WAIT_MS = 3000;

const queues = new WeakMap<Playground, Addition[]>();

/**
 * Issues an addition and opens the group that it adds to. It waits until the view shows the previous addition, because it
 * would otherwise ask for the same name or count again.
 */
export function sendAddition(playground: Playground, addition: Addition): void {
  const queue = queues.get(playground);
  if (queue === undefined) void issueAll(playground, [addition]);
  else queue.push(addition);
}

async function issueAll(playground: Playground, queue: Addition[]): Promise<void> {
  const { store } = playground;
  queues.set(playground, queue);
  try {
    for (const addition of queue) {
      const commands = addition(store.getState());
      const [first] = commands;
      if (first?.type === 'addConsumer' || first?.type === 'addShareConsumer')
        setUiState(store, { chosenGroup: first.config.group ?? null });
      if (await sendWithOutcome(playground, commands).isTaken)
        await waitFor(
          store,
          (state) => hasClientsOf(state, commands) && JSON.stringify(addition(state)) !== JSON.stringify(commands),
        );
    }
  } finally {
    queues.delete(playground);
  }
}

function hasClientsOf({ view }: PlaygroundState, commands: readonly Command[]): boolean {
  return commands.every(
    (command) => !('name' in command) || view.configs.clients.some(({ name }) => name === command.name),
  );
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
