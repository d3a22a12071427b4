import { useEffect, useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { showRejection } from '../components/show-rejection.ts';

type Produce = Extract<Command, { type: 'produce' }>;

/** Returns a function that sends the user's message and reports success. The stage then follows it to its partition. */
export function useProduce(): (command: Produce) => Promise<boolean> {
  const { session, store } = usePage().playground;
  const [followed, setFollowed] = useState<{ readonly sinceUs: number; readonly key: string | null } | null>(null);
  const chosenPartition = usePlayground(({ focus }) => {
    const message = focus?.message;
    return followed !== null && message?.key === followed.key && message.atUs >= followed.sinceUs
      ? message.journey.key
      : null;
  });
  useEffect(() => {
    if (chosenPartition === null) return;
    setUiState(store, { chosenPartition });
    setFollowed(null);
  }, [store, chosenPartition]);
  return async (command) => {
    const sinceUs = store.getState().view.nowUs;
    const outcome = await session.send(command);
    if (outcome.ok) setFollowed({ sinceUs, key: command.key });
    else showRejection(store, outcome.reason);
    return outcome.ok;
  };
}
