import type { Command } from '../../../engine/world/command.ts';
import { usePage } from '../../context/playground-context.tsx';
import type { Sent } from '../../components/sent.ts';
import { sendWatched } from '../../menus/use-send.ts';

type Change = Omit<Extract<Command, { type: 'alterConsumer' }>, 'type' | 'client'>;

/**
 * Returns a function that reconfigures all consumers of a group. Stopped ones are included, because the group would
 * reject them with an old assignor.
 */
export function useAlterGroup(groupId: string): (change: Change) => Sent {
  const { playground } = usePage();
  return (change) => {
    const own = playground.store.getState().view.consumers.filter((row) => row.group === groupId);
    return sendWatched(
      playground,
      own.map((row) => ({ type: 'alterConsumer', client: row.host, ...change })),
    );
  };
}
