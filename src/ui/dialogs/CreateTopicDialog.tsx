import { useState } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Field, Modal } from '../components/Modal.tsx';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';
import { Icon } from '../components/Icon.tsx';

/** The raw form values, which Kafka validates. */
interface TopicForm {
  readonly topic: string;
  readonly partitions: string;
  readonly replication: string;
  readonly minInsync: string;
}

export function CreateTopicDialog() {
  const strings = useStrings();
  const brokerCount = usePlayground((state) => state.view.brokers.length);
  const unregistered = usePlayground(({ view }) =>
    view.brokers
      .map(({ brokerId }) => brokerId)
      .filter((brokerId) => !view.metadata.liveBrokers.includes(brokerId))
      .join(', '),
  );
  const { progress, give } = useCommand('byKafka');
  const [form, setForm] = useState<TopicForm>({
    topic: '',
    partitions: '3',
    replication: String(Math.min(3, Math.max(1, brokerCount))),
    minInsync: '',
  });
  const set = (change: Partial<TopicForm>): void => setForm((before) => ({ ...before, ...change }));
  return (
    <Modal
      help="learn/faults"
      title={strings.dialog.createTopic}
      submit={strings.dialog.create}
      disabled={progress.step === 'waiting' || form.topic === ''}
      onSubmit={() => give(commandOf(form))}
    >
      <Field label={strings.dialog.topicName}>
        <input
          autoFocus
          value={form.topic}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => set({ topic: event.currentTarget.value })}
        />
      </Field>
      <div className="field-row">
        <Field label={strings.dialog.partitions}>
          <input
            type="number"
            value={form.partitions}
            onChange={(event) => set({ partitions: event.currentTarget.value })}
          />
        </Field>
        <Field label={strings.dialog.replicationFactor}>
          <input
            type="number"
            value={form.replication}
            onChange={(event) => set({ replication: event.currentTarget.value })}
          />
        </Field>
      </div>
      <Field label={strings.dialog.minInsync} hint={strings.dialog.optional}>
        <input
          type="number"
          value={form.minInsync}
          placeholder="1"
          onChange={(event) => set({ minInsync: event.currentTarget.value })}
        />
      </Field>
      {unregistered === '' ? null : (
        <p className="settings-summary risky" role="status">
          <Icon name="warning" size={15} />
          {strings.dialog.unregistered(unregistered)}
        </p>
      )}
      <Progress progress={progress} />
    </Modal>
  );
}

function commandOf(form: TopicForm): Command {
  return {
    type: 'createTopic',
    topic: form.topic,
    ...(form.partitions === '' ? {} : { partitionCount: Number(form.partitions) }),
    ...(form.replication === '' ? {} : { replicationFactor: Number(form.replication) }),
    ...(form.minInsync === '' ? {} : { configs: { 'min.insync.replicas': form.minInsync } }),
  };
}
