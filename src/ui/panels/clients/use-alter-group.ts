import type { Command } from '../../../engine/world/command.ts';
import { usePage } from '../../context/playground-context.tsx';
import type { SentCommands } from '../../components/sent.ts';
import { sendWithOutcome } from '../../menus/use-send.ts';

type Change = Omit<Extract<Command, { type: 'alterConsumer' }>, 'type' | 'client'>;

/**
 * Returns a function that reconfigures all consumers of a group. Stopped ones are included, because the group would
 * reject them with an old assignor.
 */
export function useAlterGroup(groupId: string): (change: Change) => SentCommands {
  const { playground } = usePage();
  return (change) => {
    const own = playground.store.getState().view.consumers.filter((row) => row.group === groupId);
    return sendWithOutcome(
      playground,
      own.map((row) => ({ type: 'alterConsumer', client: row.host, ...change })),
    );
  };
}
