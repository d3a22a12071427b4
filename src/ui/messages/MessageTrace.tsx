import { useStrings, usePlayground } from '../context/playground-context.tsx';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { hasEnded, messageSteps } from './message-steps.ts';
import { Icon } from '../components/Icon.tsx';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { useShallow } from 'zustand/react/shallow';
import { MessageCard, useFateText } from './MessageCard.tsx';

/** Traces the user's latest message from the producer to the consumer. */
export function MessageTrace() {
  const { messages } = useStrings().stage;
  const message = usePlayground(({ focus }) => focus?.message ?? null);
  const settings = usePlayground(useShallow(settingsOf));
  const isSlowMotion = usePlayground(({ view }) => view.run.timing === 'classroom');
  const isPaused = usePlayground((state) => !isTimeAdvancing(state));
  const fateText = useFateText();
  if (message === null) return null;
  const steps = messageSteps(message, settings);
  const { fate } = message.delivery;
  const isWaiting = isPaused && steps.some(({ name, afterUs }) => name === 'committed' && afterUs === null);
  return (
    <MessageCard message={message}>
      <ol aria-live="polite">
        {steps.map(({ name, afterUs }) => (
          <li key={name} className={name === 'unacknowledged' ? 'skipped' : afterUs === null ? undefined : 'done'}>
            <i>
              {name === 'unacknowledged' ? (
                <Icon name="minus" size={11} />
              ) : afterUs === null ? null : (
                <Icon name="check" size={11} />
              )}
            </i>
            <span>{messages.steps[name]}</span>
            <small>
              {afterUs === null
                ? ''
                : isSlowMotion || afterUs >= 1e6
                  ? messages.seconds((afterUs / 1e6).toFixed(1))
                  : `${(afterUs / 1000).toFixed(1)} ms`}
            </small>
          </li>
        ))}
      </ol>
      {!hasEnded(fate) && (isWaiting || (isSlowMotion && fateText === null)) ? (
        <p className="note timing">{isWaiting ? messages.paused : messages.slowMotion}</p>
      ) : null}
    </MessageCard>
  );
}

/** Names the last step that the user's message has reached, for a narrow stage on which the trace is out of view. */
export function MessageStatus() {
  const { messages } = useStrings().stage;
  const fateText = useFateText();
  const status = usePlayground((state) => {
    const message = state.focus?.message ?? null;
    if (message === null) return '';
    const step = messageSteps(message, settingsOf(state)).findLast(({ afterUs }) => afterUs !== null);
    return `${messages.yourMessage}: ${messages.steps[step?.name ?? 'sent']}`;
  });
  return status === '' ? null : <p className="note message-status">{fateText ?? status}</p>;
}

function settingsOf({ focus, view }: PlaygroundState): Parameters<typeof messageSteps>[1] {
  return {
    isrSize: view.partitions.find(({ key }) => key === focus?.message?.journey.key)?.isr.length ?? Infinity,
    acks: view.producers.find(({ host }) => host === focus?.message?.client)?.acks ?? -1,
  };
}
