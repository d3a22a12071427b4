import { useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { storedOffsetsOf, type SentMessage } from '../../projection/focus/focus-view.ts';
import { messageRouteOf } from '../../projection/lanes/message-route.ts';
import { describeFate } from '../../projection/story/narration/describe-fate.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground, useStrings } from '../context/playground-context.tsx';

const MAX_KEY_CHARS = 24;

/** Returns the sentence on what has become of the user's message, or null while it is on its usual way. */
export function useFateText(): string | null {
  const { stage, narrator } = useStrings();
  return usePlayground(({ view, focus }) => {
    const fate = focus?.message?.delivery.fate;
    if (fate?.kind === 'failed') return stage.messages.failed(fate.error);
    return fate === undefined ? null : (describeFate(fate, view.run.servers, narrator.record)?.headline ?? null);
  });
}

/** Shows the user's message, its fate and how its key chose the partition, until the user closes it. */
export function MessageCard({ message, children }: { readonly message: SentMessage; readonly children: ReactNode }) {
  const { messages, partitions, simple } = useStrings().stage;
  const route = usePlayground(
    useShallow(({ view, focus }) => (message.key === null ? null : messageRouteOf(view, focus))),
  );
  const isHeld = usePlayground(({ focus }) => {
    const buffer = focus?.buffers[message.client];
    return buffer?.isDelayed === true && buffer.oldest.some(({ isMine }) => isMine);
  });
  const fateText = useFateText();
  const [dismissedUs, setDismissedUs] = useState<number | null>(null);
  if (message.atUs === dismissedUs) return null;
  const key = message.key ?? '';
  const offsets = storedOffsetsOf(message.delivery);
  const resent = message.delivery.resentUs === null ? null : messages.resent;
  const note = isHeld ? simple.notAcknowledged : resent;
  return (
    <section className="simple-card message-trace" aria-label={messages.yourMessage}>
      <p className="list-head">
        <b>{messages.yourMessage}</b>
        <button
          type="button"
          className="btn icon ghost small"
          aria-label={messages.close}
          onClick={() => setDismissedUs(message.atUs)}
        >
          <Icon name="cross" size={12} />
        </button>
      </p>
      <ul className="values">
        <li className="mine">
          <code>{offsets.join(', ')}</code>
          <span>{message.value ?? messages.tombstone}</span>
          {note === null ? null : <small>{note}</small>}
        </li>
      </ul>

      {route?.reason === 'hash' || route?.reason === 'fewerPartitions' ? (
        <code className="key-hash">
          {`hash(${key.length > MAX_KEY_CHARS ? 'key' : JSON.stringify(key)}) mod ${route.partitionCount} = `}
          <b>{route.hashed}</b>
        </code>
      ) : null}
      {route?.reason === 'fewerPartitions' ? (
        <p className="note bad">{partitions.message.reasons.fewerPartitions}</p>
      ) : null}
      {fateText === null ? null : (
        <p
          className={message.delivery.fate.kind === 'stored' ? 'note message-fate' : 'note bad message-fate'}
          role="status"
        >
          {fateText}
        </p>
      )}
      {children}
    </section>
  );
}
