import type { ExternalClientView } from '../../projection/machines-view.ts';
import { idList } from '../../projection/narration/format.ts';
import { Pairs } from '../components/Pairs.tsx';
import { useStrings } from '../context/playground-context.tsx';
import { connectionStatus, externalCounts, externalName } from '../stage/shared/external-status.ts';

/** Lists what is known of a real client. */
export function ExternalDetails({ client }: { readonly client: ExternalClientView }) {
  const { external } = useStrings().served;
  return (
    <section className="sec">
      <h3 className="f15 external-name">{externalName(client, external)}</h3>
      <p className="note">{`${external.client} · ${connectionStatus(client, external)}`}</p>
      <Pairs
        rows={[
          [external.host, client.host, 'mono'],
          [external.brokers, idList(client.brokers, '–')],
          ...externalCounts(client, external).map(({ name, value }) => [name, value] as const),
          [external.lastError, client.recentError ?? '–'],
        ]}
      />
    </section>
  );
}
