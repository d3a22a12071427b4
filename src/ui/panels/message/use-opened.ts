import { useEffect, useState } from 'react';
import type { OpenedMessage } from '../../../projection/flow/open-message.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';

const SECOND_US = 1_000_000;
/** So long an answer is waited for. */
const PATIENCE_US = 30 * SECOND_US;

/** A message with its fields and bytes; `undefined` while it is looked for, null when nobody can open it. Asked again when it may have arrived or been answered. */
export function useOpened(id: number): OpenedMessage | null | undefined {
  const { playground } = usePage();
  const [answer, setAnswer] = useState<{ readonly id: number; readonly opened: OpenedMessage | null } | null>(null);
  const opened = answer?.id === id ? answer.opened : undefined;
  const news = usePlayground(({ view, time }) => newsOf(opened, view.nowUs, time.standing === 'history'));
  useEffect(() => {
    let isWanted = true;
    void playground.session.openMessage(id).then((found) => (isWanted ? setAnswer({ id, opened: found }) : undefined));
    return () => {
      isWanted = false;
    };
  }, [playground, id, news]);
  return opened;
}

/** Another text when there may be something else to say: time went on, or the reader went back. */
function newsOf(opened: OpenedMessage | null | undefined, nowUs: number, isPast: boolean): string {
  if (opened === undefined) return '';
  // Before it was sent nobody knows of it.
  if (opened === null) return isPast ? String(nowUs) : '';
  const { message, fate, answerId } = opened;
  if (nowUs <= message.sentUs) return 'unsent';
  const isAwaited = !message.answer && answerId === null && nowUs - message.sentUs < PATIENCE_US;
  return `${fate === 'held' ? '' : String(nowUs > message.arrivesUs)} ${fate === 'held' || isAwaited ? Math.ceil(nowUs / SECOND_US) : ''}`;
}
