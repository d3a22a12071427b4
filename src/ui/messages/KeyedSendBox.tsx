import { memo, useState, type FormEvent } from 'react';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { useProduce } from './use-produce.ts';
import { useGuard } from '../components/use-guard.ts';

/** Sends a key and a value, and leaves the partition to the producer's partitioner. */
export const KeyedSendBox = memo(function KeyedSendBox({
  host,
  topic,
}: {
  readonly host: string;
  readonly topic: string;
}) {
  const guard = useGuard();
  const { messages, partitions } = useStrings().stage;
  const produce = useProduce();
  const [key, setKey] = useState('');
  const [text, setText] = useState('');
  const isCompacted = usePlayground(
    ({ view }) =>
      view.topics.find((row) => row.topic === topic)?.configs['cleanup.policy']?.includes('compact') === true,
  );
  const send = (value: string | null): Promise<boolean> =>
    produce({ type: 'produce', client: host, topic, partition: null, key: key === '' ? null : key, value });
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    // The user may already be typing the next message.
    if (await send(text)) setText((now) => (now === text ? '' : now));
  };
  return (
    <form
      className="keyed-send"
      data-control={messages.sendBox}
      {...guard('send')}
      onSubmit={(event) => void submit(event)}
    >
      <label>
        <span>{messages.fields.key}</span>
        <input
          value={key}
          placeholder={isCompacted ? '' : partitions.producer.optional}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          onChange={(event) => setKey(event.currentTarget.value)}
        />
      </label>
      <label>
        <span>{messages.fields.value}</span>
        <input
          required
          value={text}
          placeholder={messages.placeholder}
          autoComplete="off"
          onChange={(event) => setText(event.currentTarget.value)}
        />
      </label>
      <button type="submit" className="btn pri">
        {messages.send}
      </button>
      {isCompacted ? (
        <button
          type="button"
          className="btn"
          title={messages.sendTombstone}
          disabled={key === ''}
          onClick={() => void send(null)}
        >
          {partitions.producer.sendTombstone}
        </button>
      ) : null}
    </form>
  );
});
