import { memo } from 'react';
import { brokerOutlines } from '../../../app/store/selectors.ts';
import type { BrokerOutline } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { appearanceOfHost } from '../shared/appearance.ts';
import { stateLabel, useHasSlowNetwork } from '../shared/broker-chips.ts';
import { LessonMarks, MachineButton, ProcessButton } from '../shared/CardParts.tsx';

/** With more brokers, two share a row, and Kill is only in their menus. */
const MAX_FULL_ROWS = 4;

/** Shows each broker as one line. */
export const BrokerRow = memo(function BrokerRow() {
  const brokers = usePlayground(brokerOutlines);
  return (
    <div className={brokers.length > MAX_FULL_ROWS ? 'broker-row many' : 'broker-row'}>
      {brokers.map((broker) => (
        <BrokerLine key={broker.host} broker={broker} />
      ))}
    </div>
  );
});

function BrokerLine({ broker }: { readonly broker: BrokerOutline }) {
  const strings = useStrings();
  const appearance = usePlayground(({ view }) => appearanceOfHost(view, broker.host)) ?? 'live';
  const slow = useHasSlowNetwork(broker.host) ? strings.stage.chips.slow : '';
  const name = strings.stage.broker(broker.brokerId);
  return (
    <section className={appearance === 'live' ? 'simple-card' : 'simple-card is-down'} aria-label={name}>
      <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === broker.host} />
      {appearance === 'live' ? <i className="live-dot" /> : null}
      <MachineButton host={broker.host} name={name} />
      <span className="note bad spacer">{stateLabel(strings, appearance, broker.process) || slow}</span>
      <ProcessButton machine={broker} name={name} ends="kill" />
    </section>
  );
}
