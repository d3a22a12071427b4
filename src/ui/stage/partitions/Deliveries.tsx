import {
  failuresAt,
  latestFailureOf,
  shareStateAt,
  type ShareGroupView,
} from '../../../projection/share-groups-view.ts';
import { useState } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';

/** Lists the deliveries of the record that failed last. */
export function Deliveries({ group }: { readonly group: ShareGroupView }) {
  const strings = usePanelStrings().shareGroups;
  const [dismissed, setDismissed] = useState('');
  const latest = latestFailureOf(group.partitions);
  if (latest === undefined) return null;
  const {
    partition,
    event: { firstOffset: offset },
  } = latest;
  const record = `${group.groupId} ${partition.key} ${offset}`;
  if (record === dismissed) return null;
  const now = shareStateAt(partition, offset);
  const rows = [
    ...failuresAt(partition, offset).map(({ event }) => ({ ...event, client: event.clientId })),
    ...(now?.state === 'acquired' || now?.state === 'acknowledged' ? [now] : []),
  ];
  return (
    <section className="simple-card deliveries" aria-label={strings.deliveries(offset)}>
      <p className="list-head">
        <b>{strings.deliveries(offset)}</b>
        <button
          type="button"
          className="btn icon ghost small"
          aria-label={strings.hideDeliveries}
          onClick={() => setDismissed(record)}
        >
          <Icon name="cross" size={12} />
        </button>
      </p>
      <p className="note">{[partition.key, ...(now === null ? [] : [strings.states[now.state]])].join(' · ')}</p>
      <ol>
        {rows.map(({ deliveryCount, client, cause }, i) => (
          <li key={i}>
            <b>{deliveryCount}</b> <span>{client}</span>{' '}
            <span className="note">{strings.causes[cause ?? 'accept']}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
