import { useEffect, useState } from 'react';
import type { OpenedMessage } from '../../../projection/flow/open-message.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';

const SECOND_US = 1_000_000;
/** How long to keep polling for a response. */
const RESPONSE_TIMEOUT_US = 30 * SECOND_US;
/** Searching for a missing message replays part of the run, so it is repeated rarely. */
const RETRY_INTERVAL_US = 10 * SECOND_US;

/**
 * Returns a message with its fields and bytes, `undefined` while loading, or null if it is unavailable. It reloads when
 * the message may have arrived or been responded to.
 */
export function useOpenedMessage(id: number): OpenedMessage | null | undefined {
  const { playground } = usePage();
  const [answer, setAnswer] = useState<{ readonly id: number; readonly opened: OpenedMessage | null } | null>(null);
  const opened = answer?.id === id ? answer.opened : undefined;
  const refreshKey = usePlayground(({ view, time }) => refreshKeyOf(opened, view.nowUs, time.mode === 'history'));
  useEffect(() => {
    let isWanted = true;
    void playground.session.openMessage(id).then((found) => (isWanted ? setAnswer({ id, opened: found }) : undefined));
    return () => {
      isWanted = false;
    };
  }, [playground, id, refreshKey]);
  return opened;
}

/** Returns a key that changes whenever the message should be reloaded. */
function refreshKeyOf(opened: OpenedMessage | null | undefined, nowUs: number, isPast: boolean): string {
  if (opened === undefined) return '';
  // A message is unavailable before it was sent, and while a link's run is still being replayed.
  if (opened === null) return `missing ${isPast ? nowUs : Math.ceil(nowUs / RETRY_INTERVAL_US)}`;
  const { message, deliveryStatus, responseId } = opened;
  if (nowUs <= message.sentUs) return 'unsent';
  const isAwaited = !message.answer && responseId === null && nowUs - message.sentUs < RESPONSE_TIMEOUT_US;
  return `${deliveryStatus === 'held' ? '' : String(nowUs > message.arrivesUs)} ${deliveryStatus === 'held' || isAwaited ? Math.ceil(nowUs / SECOND_US) : ''}`;
}
