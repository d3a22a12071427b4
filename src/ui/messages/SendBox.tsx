import { useState, type FormEvent } from 'react';
import type { ProducerView } from '../../projection/machines-view.ts';
import type { PartitionView } from '../../projection/view.ts';
import { usePage, useStrings, usePlayground } from '../context/playground-context.tsx';
import { useProduce } from './use-produce.ts';
import { useGuard } from '../components/use-guard.ts';

interface SendBoxProps {
  readonly producer: ProducerView;
  /** The partition in focus. A message without a key goes there if it belongs to the producer's topic, so that it can be seen. */
  readonly partition: PartitionView | null;
  /** Offers a key, headers, a timestamp, the partition and a null value. */
  readonly hasOptions?: boolean;
  readonly onSent?: (value: string, atUs: number) => void;
}

/** The form that sends the user's message through a producer. */
export function SendBox({ producer: { host, topic }, partition, hasOptions = false, onSent }: SendBoxProps) {
  const guard = useGuard();
  const { playground } = usePage();
  const { messages } = useStrings().stage;
  const produce = useProduce();
  const [text, setText] = useState('');
  const [isTombstone, setIsTombstone] = useState(false);
  const focused = partition?.topic === topic ? String(partition.partition) : '';
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const field = (name: string): string | null => {
      const value = form.get(name);
      return typeof value === 'string' ? value : null;
    };
    const [key, target, headers] = [
      field('key') ?? '',
      field('partition') ?? focused,
      parseHeaders(field('headers') ?? ''),
    ];
    const time = field('timestamp') ?? '';
    const atUs = playground.session.presentUs();
    const isSent = await produce({
      type: 'produce',
      client: host,
      topic,
      partition: target === '' ? null : Number(target),
      key: key === '' ? null : key,
      value: isTombstone ? null : text,
      ...(headers.length === 0 ? {} : { headers }),
      ...(time === '' ? {} : { timestampMs: Date.parse(`${time}Z`) }),
    });
    if (!isSent) return;
    // The user may already be typing the next message.
    setText((now) => (now === text ? '' : now));
    onSent?.(isTombstone ? '' : text, atUs);
  };
  return (
    <form
      className="send-box"
      data-control={messages.sendBox}
      {...guard('send')}
      onSubmit={(event) => void submit(event)}
    >
      <div className="send-row">
        <input
          required
          disabled={isTombstone}
          value={isTombstone ? 'null' : text}
          aria-label={messages.message}
          placeholder={messages.placeholder}
          autoComplete="off"
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <button type="submit" className="btn pri">
          {messages.send}
        </button>
      </div>
      {hasOptions ? (
        <details>
          <summary>{messages.options}</summary>
          <OptionFields topic={topic} partition={focused} />
          <label className="field check">
            <input
              type="checkbox"
              checked={isTombstone}
              onChange={(event) => setIsTombstone(event.currentTarget.checked)}
            />
            <span>{messages.sendTombstone}</span>
          </label>
        </details>
      ) : null}
    </form>
  );
}

function OptionFields({ topic, partition }: { readonly topic: string; readonly partition: string }) {
  const { messages } = useStrings().stage;
  const count = usePlayground(({ view }) => view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0);
  const [hasKey, setHasKey] = useState(false);
  const preset = hasKey ? '' : partition;
  return (
    <>
      <label className="field">
        <span>{messages.fields.key}</span>
        <input
          name="key"
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setHasKey(event.currentTarget.value !== '')}
        />
      </label>
      <label className="field">
        <span>{messages.fields.headers}</span>
        <input name="headers" placeholder="trace=7f, from=page" spellCheck={false} autoComplete="off" />
      </label>
      <label className="field">
        <span>{messages.fields.timestamp} (UTC)</span>
        <input name="timestamp" type="datetime-local" min="1970-01-01T00:00" max="9999-12-31T23:59" />
      </label>
      <label className="field">
        <span>{messages.fields.partition}</span>
        <select key={preset} name="partition" defaultValue={preset}>
          <option value="">{messages.anyPartition}</option>
          {Array.from({ length: count }, (_, i) => (
            <option key={i}>{i}</option>
          ))}
        </select>
      </label>
    </>
  );
}

/** Parses headers such as `a=1, b=2`. A name alone gets an empty value. */
function parseHeaders(text: string): readonly { readonly key: string; readonly value: string }[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const at = part.indexOf('=');
      return at < 0 ? { key: part, value: '' } : { key: part.slice(0, at).trim(), value: part.slice(at + 1).trim() };
    });
}
