import type { ExternalClientView } from '../../../projection/machines-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { machineAppearance } from '../shared/appearance.ts';
import { stateLabel } from '../shared/broker-chips.ts';
import { connectionStatus, externalCards, externalCounts, externalName } from '../shared/external-status.ts';
import { ClientCard } from '../shared/ClientCard.tsx';
import { MachineButton } from '../shared/CardParts.tsx';
import { useState } from 'react';
import { copyText } from '../../interactions/copy-text.ts';
import { kcatExample } from '../shared/kcat-example.ts';

/** Shows a card for each real client on one side of the brokers. */
export function ExternalCards({ side }: Pick<ExternalClientView, 'side'>) {
  const clients = externalCards(
    useSampled((state) => state.view.externals),
    side,
  );
  return clients.length === 0 ? null : (
    <div className="external-cards">
      {clients.map((client) => (
        <ExternalCard key={client.host} client={client} />
      ))}
    </div>
  );
}

function ExternalCard({ client }: { readonly client: ExternalClientView }) {
  const { playground } = usePage();
  const strings = useStrings();
  const { external } = strings.served;
  const { host, side } = client;
  const name = externalName(client, external);
  const reach = usePlayground(({ view }) => machineAppearance({ host, process: 'running' }, view.brokers, view.links));
  const problem = reach === 'live' ? client.recentError : stateLabel(strings, reach, 'running');
  return (
    <ClientCard
      side={side}
      label={`${external.client} ${name}`}
      hosts={[host]}
      className="simple-client external"
      title={name}
      heading={<MachineButton host={host} name={name} />}
    >
      <p className="note">{`${external.client} · ${connectionStatus(client, external)}`}</p>
      <dl>
        {externalCounts(client, external).map((row) => (
          <div key={row.name}>
            <dt>{row.name}</dt>
            <dd>{row.value}</dd>
          </div>
        ))}
      </dl>
      {problem === null ? null : <p className="note bad">{problem}</p>}
      <button type="button" className="btn" onClick={() => playground.requestExplanation({ kind: 'machine', host })}>
        <Icon name="search" size={13} />
        {strings.why.ask}
      </button>
    </ClientCard>
  );
}

/** Takes the place of the clients until the first one connects to a served cluster. */
export function NoClientsCard() {
  const { external } = useStrings().served;
  const command = usePlayground(({ status }) => (status?.served ? kcatExample(status.served) : ''));
  const [label, setLabel] = useState<'copy' | 'copied' | 'notCopied'>('copy');
  const copy = async (): Promise<void> => setLabel((await copyText(command)) ? 'copied' : 'notCopied');
  return (
    <section className="simple-card simple-client external" aria-label={external.title}>
      <p className="note">{external.none}</p>
      <code>{command.split(/(?<=[,=])/).flatMap((part) => [part, <wbr key={part} />])}</code>
      <button type="button" className="btn" onClick={() => void copy()}>
        {external[label]}
      </button>
    </section>
  );
}
