import { useEffect } from 'react';
import { focusKey } from '../../../app/store/selectors.ts';
import type { ShownClient } from '../../../scenario/links/view-state.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { ConsumerSection } from './ConsumerSection.tsx';
import { FollowOffset } from './FollowOffset.tsx';
import { GroupSection } from './GroupSection.tsx';
import { JourneySection } from './JourneySection.tsx';
import { ProducerSection } from './ProducerSection.tsx';

interface ClientsPanelProps {
  /** Without a client, only the followed record is shown. */
  readonly client?: ShownClient;
  /** The partition in which the user can follow a record. It defaults to the focused one. */
  readonly partitionKey?: string;
}

/** Shows a producer, a group or a standalone consumer with the followed record, and subscribes only while it is mounted. */
export function ClientsPanel({ client, partitionKey }: ClientsPanelProps) {
  const { playground } = usePage();
  const record = usePlayground((state) => state.uiState.clients.record);
  const key = usePlayground((state) => partitionKey ?? focusKey(state));
  // A client's state and size are unknown until the first update.
  const hasData = usePlayground((state) => state.clients !== null);
  const producer = client?.kind === 'producer' ? client.host : null;
  const group = client?.kind === 'group' ? client.group : null;
  useEffect(() => playground.watchClients({ producer, group, record }), [playground, producer, group, record]);
  useEffect(() => () => playground.watchClients(null), [playground]);
  if (!hasData) return null;
  return (
    <div className="stack clients">
      {record === null ? null : <JourneySection record={record} />}
      {producer === null ? null : <ProducerSection host={producer} />}
      {group === null ? null : <GroupSection groupId={group} />}
      {client?.kind === 'consumer' ? <ConsumerSection host={client.host} /> : null}
      {key === null ? null : <FollowOffset partitionKey={key} />}
    </div>
  );
}
