import { consumerLagOf } from '../../../projection/leading-replica.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { MachineButton } from '../shared/CardParts.tsx';
import { readerOf, writerOf } from './partition-clients.ts';

/** The row above the brokers of a small embed: the producer's menu, the partition's name and the consumer's menu. */
export function ClientMenus({ partition }: { readonly partition: PartitionView }) {
  const { stage } = useStrings();
  const { simple } = stage;
  const producer = usePlayground(({ view }) => writerOf(view, partition.topic));
  const consumer = usePlayground(({ view }) => readerOf(view, partition.key));
  const lag = usePlayground(({ view }) => (consumer === undefined ? 0 : consumerLagOf(view, consumer, partition.key)));
  return (
    <div className="client-menus">
      {producer === undefined ? null : (
        <p className="producer">
          <Icon name="send" size={14} />
          <MachineButton host={producer.host} name={producer.name} />
          {producer.process === 'running' ? null : <small className="bad">{stage.processes[producer.process]}</small>}
        </p>
      )}
      <span>
        {simple.topic} <b>{partition.topic}</b> · {simple.partition(partition.partition)}
      </span>
      {consumer === undefined ? null : (
        <p className="consumer">
          <Icon name="drop" size={13} />
          <MachineButton host={consumer.host} name={consumer.name} />
          {consumer.process === 'running' ? (
            <small>{`${stage.unread} ${lag}`}</small>
          ) : (
            <small className="bad">{stage.processes[consumer.process]}</small>
          )}
        </p>
      )}
    </div>
  );
}
