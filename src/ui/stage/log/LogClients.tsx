import { useState, type FormEvent } from 'react';
import { focusPartition, isTaught } from '../../../app/store/selectors.ts';
import type { ShownReader } from '../../../projection/lanes/topic-sections.ts';
import type { ProducerView } from '../../../projection/machines-view.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { SendBox } from '../../messages/SendBox.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { RecordKey } from '../shared/Log.tsx';
import { ProcessButton } from '../shared/CardParts.tsx';
import { useGuard } from '../../components/use-guard.ts';
import { useSubject } from '../shared/use-subject.ts';

const MAX_READS = 6;
const MAX_NEW_PARTITIONS = 12;

export function LogProducer({ producer }: { readonly producer: ProducerView }) {
  const { simple } = usePanelStrings().stage;
  const partition = usePlayground(focusPartition);
  return (
    <ClientCard
      side="producer"
      label={simple.producer}
      hosts={[producer.host]}
      className="plain-client"
      data-link-end="producer"
    >
      <SendBox producer={producer} partition={partition} />
    </ClientCard>
  );
}

/** Lists what a producer has written to several logs, in the order of sending. */
export function SentRecords({ producer: { host } }: { readonly producer: ProducerView }) {
  const { stage, plainLog } = usePanelStrings();
  const logs = usePlayground(({ focus }) => focus?.lanes?.logs) ?? [];
  const sent = logs.flatMap(({ records }) => records).sort((a, b) => a.timestampMs - b.timestampMs);
  return (
    <ClientCard
      side="producer"
      label={stage.simple.producer}
      hosts={[host]}
      className="plain-client"
      data-link-end="keyed producer"
    >
      <p className="plain-reads">
        <span>{plainLog.sent}</span>
        {sent.slice(-MAX_READS).map(({ key, value }, i) => (
          <b key={i}>
            {key === null ? null : <RecordKey name={key} />} {value}
          </b>
        ))}
      </p>
    </ClientCard>
  );
}

export function LogConsumer({ reader }: { readonly reader: ShownReader }) {
  const { stage, plainLog } = usePanelStrings();
  const [member] = reader.members;
  const reads =
    usePlayground(({ focus }) => focus?.lanes?.reads.find(({ host }) => host === member?.host)?.records) ?? [];
  const hasLag = usePlayground((state) => isTaught(state, 'lag'));
  const subject = useSubject({ kind: 'lag', groupId: reader.id });
  if (member === undefined || member.process === null) return null;
  const { host, name, process, status } = member;
  const { statuses } = stage.partitions.member;
  // The other statuses speak of the group, which is taught later.
  const running = status === 'reading' ? '' : status === 'stopping' ? statuses.stopping : plainLog.connecting;
  const state = process === 'running' ? running : statuses[process];
  return (
    <ClientCard side="consumer" label={name} hosts={[host]} className="plain-client" data-link-end="consumer">
      <ProcessButton machine={{ host, process }} name={name} ends="stop" />
      {hasLag && reader.lag !== null ? <b data-subject={subject}>{`${stage.simple.lag} ${reader.lag}`}</b> : null}
      <p className="plain-reads">
        <span>{state === '' ? stage.simple.lastRead : state}</span>
        {(state === '' ? reads : []).slice(-MAX_READS).map(({ value }, i) => (
          <b key={i}>{value}</b>
        ))}
      </p>
    </ClientCard>
  );
}

/** Creates a topic from its name and partition count alone. */
export function NewTopicForm() {
  const guard = useGuard();
  const { plainLog } = usePanelStrings();
  const send = useSend();
  const [name, setName] = useState('');
  const [count, setCount] = useState('');
  const create = (event: FormEvent): void => {
    event.preventDefault();
    send([{ type: 'createTopic', topic: name.trim(), partitionCount: Number(count), replicationFactor: 1 }]);
  };
  return (
    <form className="simple-card plain-client plain-new-topic" {...guard('admin')} onSubmit={create}>
      <label className="field">
        <span>{plainLog.newTopic}</span>
        <input
          required
          autoCapitalize="none"
          spellCheck={false}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      <label className="field">
        <span>{plainLog.partitionCount}</span>
        <input
          required
          type="number"
          min={1}
          max={MAX_NEW_PARTITIONS}
          value={count}
          onChange={({ target }) => setCount(target.value)}
        />
      </label>
      <button type="submit" className="btn pri">
        {plainLog.create}
      </button>
    </form>
  );
}
