import type { Command } from '../../engine/world/command.ts';
import type { Playground } from '../../app/playground.ts';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { findCommandResult } from '../../app/store/selectors.ts';
import { usePage } from '../context/playground-context.tsx';
import { showNotice } from '../components/notices.ts';
import type { SentCommands } from '../components/sent.ts';
import { showRejection } from '../components/show-rejection.ts';

export function useSend(): (commands: readonly Command[]) => void {
  const { playground } = usePage();
  return (commands) => sendCommands(playground, commands);
}

/** Issues commands in order and shows a notice if the world or Kafka rejects one. */
export function sendCommands(playground: Playground, commands: readonly Command[]): void {
  sendWithOutcome(playground, commands);
}

/** Like `sendCommands`, but returns the outcome. */
export function sendWithOutcome(playground: Playground, commands: readonly Command[]): SentCommands {
  setUiState(playground.store, { menu: null });
  return { isTaken: issueAll(playground, commands) };
}

async function issueAll({ store, session }: Playground, commands: readonly Command[]): Promise<boolean> {
  // Send them together, so that no virtual time passes between them.
  const outcomes = await Promise.all(commands.map((command) => session.send(command)));
  for (const [i, outcome] of outcomes.entries()) {
    if (!outcome.ok) {
      showRejection(store, outcome.reason);
      return false;
    }
    const command = commands[i];
    const policy = command === undefined ? undefined : NOTICE_POLICY[command.type];
    if (policy !== undefined) notifyOnResponse(store, outcome.commandId, policy);
  }
  return true;
}

/** The commands whose Kafka response is shown as a notice, either always or only on error. */
const NOTICE_POLICY: { readonly [Type in Command['type']]?: 'answer' | 'refusal' } = {
  alterPartitionReassignments: 'answer',
  alterConfig: 'refusal',
  deleteGroup: 'answer',
  electLeaders: 'refusal',
  createPartitions: 'refusal',
  createTopic: 'refusal',
  resetOffsets: 'refusal',
  addRaftVoter: 'refusal',
  removeRaftVoter: 'refusal',
  beginTransaction: 'refusal',
  commitTransaction: 'refusal',
  abortTransaction: 'refusal',
};

/** Shows a notice when Kafka responds, unless another run is opened first. */
function notifyOnResponse(store: PlaygroundStore, commandId: number, policy: 'answer' | 'refusal'): void {
  const unsubscribe = store.subscribe(({ view }, before) => {
    if (view.events === before.view.events) return;
    const event = findCommandResult(view.events, commandId)?.event;
    if (event?.type === 'CommandRefused') showNotice({ kind: 'refused', text: `${event.error}. ${event.message}` });
    else if (event?.type === 'CommandDone' && policy === 'answer') showNotice({ kind: 'done', text: event.text });
    if (event !== undefined || view.events.length === 0) unsubscribe();
  });
}
