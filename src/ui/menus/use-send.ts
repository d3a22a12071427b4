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

/** Issues commands in order and shows a notice if the world or Kafka rejects one. */
export function sendCommands(playground: Playground, commands: readonly Command[]): void {
  sendWatched(playground, commands);
}

/** Like `sendCommands`, but returns the outcome. */
export function sendWatched(playground: Playground, commands: readonly Command[]): Sent {
  changeLook(playground.store, { menu: null });
  return { isTaken: give(playground, commands) };
}

async function give({ store, session }: Playground, commands: readonly Command[]): Promise<boolean> {
  // Send them together, so that no virtual time passes between them.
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

/** The commands whose Kafka response is shown as a notice, either always or only on error. */
const TOLD: { readonly [Type in Command['type']]?: 'answer' | 'refusal' } = {
  alterPartitionReassignments: 'answer',
  resetOffsets: 'refusal',
  beginTransaction: 'refusal',
  commitTransaction: 'refusal',
  abortTransaction: 'refusal',
};

/** Shows a notice when Kafka responds, unless another run is opened first. */
function noticeAnswer(store: PlaygroundStore, commandId: number, told: 'answer' | 'refusal'): void {
  const forget = store.subscribe(({ view }, before) => {
    if (view.events === before.view.events) return;
    const event = answerTo(view.events, commandId)?.event;
    if (event?.type === 'CommandRefused') showNotice({ kind: 'refused', text: `${event.error}. ${event.message}` });
    else if (event?.type === 'CommandDone' && told === 'answer') showNotice({ kind: 'done', text: event.text });
    if (event !== undefined || view.events.length === 0) forget();
  });
}
