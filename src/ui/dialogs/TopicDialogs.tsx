import { useState } from 'react';
import { aliveBrokers } from '../../projection/topics/alive-brokers.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Field, Modal } from '../components/Modal.tsx';
import { growTopic } from '../menus/topic-commands.ts';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';

/** Adds partitions to the focused topic. Kafka validates the count. */
export function AddPartitionsDialog() {
  const { store } = usePage().playground;
  const strings = useStrings();
  const topic = usePlayground((state) => focusPartition(state)?.topic ?? '');
  const count = usePlayground((state) => state.view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0);
  const [total, setTotal] = useState(() => String(count + 1));
  const { progress, give } = useCommand('byKafka');
  return (
    <Modal
      help="learn/faults"
      title={strings.operator.addPartitionsOf(topic)}
      submit={strings.operator.grow}
      disabled={progress.step === 'waiting' || topic === '' || total === ''}
      onSubmit={() => give(growTopic(store.getState().view, topic, { count, totalCount: Number(total) }))}
    >
      <Field label={strings.operator.partitionsTotal} hint={strings.operator.partitionsNote}>
        <input autoFocus type="number" value={total} onChange={(event) => setTotal(event.currentTarget.value)} />
      </Field>
      <Progress progress={progress} />
    </Modal>
  );
}

/** Previews what deleting the topic removes and which brokers it will wait for. */
export function DeleteTopicDialog() {
  const strings = useStrings();
  const topic = usePlayground((state) => focusPartition(state)?.topic ?? '');
  const partitions = usePlayground((state) => state.view.partitions);
  const metadata = usePlayground((state) => state.view.metadata);
  const brokers = usePlayground((state) => state.view.brokers);
  const liveBrokers = aliveBrokers({ metadata, brokers });
  const { progress, give } = useCommand('byKafka');
  const own = partitions.filter((row) => row.topic === topic);
  const dead = [...new Set(own.flatMap((row) => row.replicas))]
    .filter((id) => !liveBrokers.includes(id))
    .toSorted((a, b) => a - b);
  return (
    <Modal
      help="learn/faults"
      title={strings.operator.deleteTopicOf(topic)}
      submit={strings.operator.deleteNow}
      disabled={progress.step === 'waiting' || topic === ''}
      onSubmit={() => give({ type: 'deleteTopic', topic })}
    >
      <p>{strings.operator.deleteNote(own.length)}</p>
      {dead.length === 0 ? null : <p className="outlook bad">{strings.operator.deleteWaits(dead.join(', '))}</p>}
      <Progress progress={progress} />
    </Modal>
  );
}
