import { useStrings, usePlayground } from '../context/playground-context.tsx';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { messageSteps } from './message-steps.ts';
import { Icon } from '../components/Icon.tsx';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { recordsOnBroker } from '../../projection/focus/focus-view.ts';
import { MessageCard } from './MessageCard.tsx';

/** Traces the user's latest message from the producer to the consumer. */
export function MessageTrace() {
  const { messages } = useStrings().stage;
  const message = usePlayground(({ focus }) => focus?.message ?? null);
  const isrSize = usePlayground(isrSizeOf);
  const isSlowMotion = usePlayground(({ view }) => view.run.timing === 'classroom');
  const isPaused = usePlayground((state) => !isTimeAdvancing(state));
  const isLost = usePlayground(isMessageLost);
  if (message === null) return null;
  const steps = messageSteps(message, isrSize);
  const failure = message.journey.steps.find((step) => step.type === 'failed');
  const problem = failure === undefined ? (isLost ? messages.lost : null) : messages.failed(failure.error);
  const isWaiting = isPaused && steps.some(({ name, afterUs }) => name === 'committed' && afterUs === null);
  return (
    <MessageCard message={message}>
      <ol aria-live="polite">
        {steps.map(({ name, afterUs }) => (
          <li key={name} className={afterUs === null ? undefined : 'done'}>
            <i>{afterUs === null ? null : <Icon name="check" size={11} />}</i>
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
      {problem !== null ? (
        <p className="note bad">{problem}</p>
      ) : isWaiting || isSlowMotion ? (
        <p className={isWaiting ? 'note' : 'note timing'}>{isWaiting ? messages.paused : messages.slowMotion}</p>
      ) : null}
    </MessageCard>
  );
}

/** Names the last step that the user's message has reached, for a narrow stage on which the trace is out of view. */
export function MessageStatus() {
  const { messages } = useStrings().stage;
  const status = usePlayground((state) => {
    const message = state.focus?.message ?? null;
    if (message === null) return '';
    const failure = message.journey.steps.find((step) => step.type === 'failed');
    if (failure !== undefined) return messages.failed(failure.error);
    if (isMessageLost(state)) return messages.lost;
    const step = messageSteps(message, isrSizeOf(state)).findLast(({ afterUs }) => afterUs !== null);
    return `${messages.yourMessage}: ${messages.steps[step?.name ?? 'sent']}`;
  });
  return status === '' ? null : <p className="note message-status">{status}</p>;
}

function isrSizeOf({ focus, view }: PlaygroundState): number {
  return view.partitions.find(({ key }) => key === focus?.message?.journey.key)?.isr.length ?? Infinity;
}

/** Returns whether the leader's log lacks a message that an earlier leader had appended. */
function isMessageLost({ focus, view }: PlaygroundState): boolean {
  const journey = focus?.message?.journey;
  if (focus === null || journey?.key !== focus.key || journey.offset === null) return false;
  const { offset } = journey;
  const leader = view.partitions.find(({ key }) => key === focus.key)?.leader ?? -1;
  const records = recordsOnBroker(focus, focus.key, leader) ?? [];
  return !records.some(({ isMine }) => isMine) && records.some((record) => record.offset === offset);
}
