import type { Command } from '../../engine/world/command.ts';
import type { Playground } from '../../app/playground.ts';
import { changeLook, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { answerTo } from '../../app/store/selectors.ts';
import { usePage } from '../context/playground-context.tsx';
import { showNotice } from '../components/notices.ts';
import type { Sent } from '../components/sent.ts';

export function useSend(): (commands: readonly Command[]) => void {
  const { playground } = usePage();
  return (commands) => sendCommands(playground, commands);
}

/** Gives commands in order and says so when the world refuses one, or Kafka does. */
export function sendCommands(playground: Playground, commands: readonly Command[]): void {
  sendWatched(playground, commands);
}

/** The same, for whoever has to know how it went. */
export function sendWatched(playground: Playground, commands: readonly Command[]): Sent {
  changeLook(playground.store, { menu: null });
  return { isTaken: give(playground, commands) };
}

async function give({ store, session }: Playground, commands: readonly Command[]): Promise<boolean> {
  // Given together, so that no time passes between them.
  const outcomes = await Promise.all(commands.map((command) => session.send(command)));
  for (const [i, outcome] of outcomes.entries()) {
    if (!outcome.ok) {
      showNotice({ kind: 'refused', text: outcome.reason });
      return false;
    }
    const command = commands[i];
    const told = command === undefined ? undefined : TOLD[command.type];
    if (told !== undefined) noticeAnswer(store, outcome.commandId, told);
  }
  return true;
}

/** What Kafka says to some commands is shown where they were given: all of it, or that it refuses. */
const TOLD: { readonly [Type in Command['type']]?: 'answer' | 'refusal' } = {
  alterPartitionReassignments: 'answer',
  resetOffsets: 'refusal',
  beginTransaction: 'refusal',
  commitTransaction: 'refusal',
  abortTransaction: 'refusal',
};

/** Shows what Kafka answers, once it does; another run forgets it. */
function noticeAnswer(store: PlaygroundStore, commandId: number, told: 'answer' | 'refusal'): void {
  const forget = store.subscribe(({ view }, before) => {
    if (view.events === before.view.events) return;
    const event = answerTo(view.events, commandId)?.event;
    if (event?.type === 'CommandRefused') showNotice({ kind: 'refused', text: `${event.error}. ${event.message}` });
    else if (event?.type === 'CommandDone' && told === 'answer') showNotice({ kind: 'done', text: event.text });
    if (event !== undefined || view.events.length === 0) forget();
  });
}
