import type { ProducerView } from '../../../projection/machines-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { useStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { ACKS_VALUES, setAcks, setIdempotence } from '../../messages/producer-commands.ts';
import { memo } from 'react';
import { loseAcknowledgment } from '../../menus/machine-actions.ts';

export function acksSetting({ acks }: Pick<ProducerView, 'acks'>): string {
  return `acks=${acks === -1 ? 'all' : acks}`;
}

/** Changes a producer's acks and idempotence, or loses its next acknowledgment. */
export const AcksMenu = memo(function AcksMenu({
  host,
  acks,
  idempotent,
  process,
}: Pick<ProducerView, 'host' | 'acks' | 'idempotent' | 'process'>) {
  const { producer } = useStrings().stage.partitions;
  const send = useSend();
  const actions = [
    ...ACKS_VALUES.map((value) => {
      const isChosen = acksSetting({ acks }) === `acks=${value}`;
      return {
        text: producer.acks[value],
        isChosen,
        does: 'clients' as const,
        press: () => send(isChosen ? [] : [setAcks(host, value)]),
      };
    }),
    {
      heading: '',
      text: producer.idempotence(!idempotent),
      isOff: process !== 'running',
      does: 'clients' as const,
      press: () => send([setIdempotence(host, !idempotent)]),
    },
    {
      text: producer.loseAcknowledgment,
      isOff: acks === 0,
      does: 'network' as const,
      press: () => send(loseAcknowledgment(host).commands),
    },
  ];
  return (
    <ActionMenu className="btn acks-menu" actions={actions}>
      {acksSetting({ acks })}
      <Icon name="chevronDown" size={11} />
    </ActionMenu>
  );
});
