import { useEffect, useMemo } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { isAwaitingFirstView } from '../../../app/store/selectors.ts';
import type { ShownClient } from '../../../scenario/links/view-state.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { ConsumerSection } from './ConsumerSection.tsx';
import { FollowOffset } from './FollowOffset.tsx';
import { GroupSection } from './GroupSection.tsx';
import { JourneySection } from './JourneySection.tsx';
import { ProducerSection } from './ProducerSection.tsx';
import { clientNames, shownClient } from './shown-client.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Shows one producer or consumer group at a time, and subscribes only while it is mounted. */
export function ClientsPanel() {
  return usePlayground(isAwaitingFirstView) ? null : <Clients />;
}

function Clients() {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = usePanelStrings();
  const names = usePlayground(clientNames);
  const shownName = usePlayground(shownClient);
  const record = usePlayground((state) => state.uiState.clients.record);
  // A client's state and size are unknown until the first update.
  const hasData = usePlayground((state) => state.clients !== null);
  const picks = useMemo(() => picksOf(names), [names]);
  const shown = picks.find((pick) => pick.name === shownName)?.client ?? null;
  const producer = shown?.kind === 'producer' ? shown.host : null;
  const group = shown?.kind === 'group' ? shown.group : null;
  useEffect(() => playground.watchClients({ producer, group, record }), [playground, producer, group, record]);
  useEffect(() => () => playground.watchClients(null), [playground]);
  const pick = (client: ShownClient): void => setUiState(playground.store, { clients: { shown: client, record } });
  return (
    <div className="stack clients">
      <div className="client-picks">
        <div role="radiogroup" aria-label={strings.clients.pick} data-control={strings.clients.pick}>
          {picks.map(({ name, client, text }) => (
            <button
              key={name}
              type="button"
              role="radio"
              aria-checked={name === shownName}
              className={`pill ${client.kind}`}
              onClick={() => pick(client)}
            >
              <Icon
                name={client.kind === 'producer' ? 'antenna' : client.kind === 'group' ? 'people' : 'drop'}
                size={12}
              />
              {text}
            </button>
          ))}
        </div>
        <button
          type="button"
          className="btn small icon"
          aria-label={strings.stage.add(strings.stage.producer)}
          title={strings.stage.add(strings.stage.producer)}
          {...guard('clients')}
          onClick={() => setUiState(playground.store, { dialog: 'addProducer' })}
        >
          <Icon name="plus" size={12} />
        </button>
      </div>
      {hasData ? (
        <>
          {shown === null ? <p className="empty">{strings.clients.nobody}</p> : null}
          {record === null ? null : <JourneySection record={record} />}
          {shown?.kind === 'producer' ? <ProducerSection key={shown.host} host={shown.host} /> : null}
          {shown?.kind === 'group' ? <GroupSection key={shown.group} groupId={shown.group} /> : null}
          {shown?.kind === 'consumer' ? <ConsumerSection key={shown.host} host={shown.host} /> : null}
          <FollowOffset />
        </>
      ) : null}
    </div>
  );
}

interface Pick {
  readonly name: string;
  readonly client: ShownClient;
  readonly text: string;
}

function picksOf(names: string): readonly Pick[] {
  return (names === '' ? [] : names.split('\n')).map((name) => {
    const at = name.indexOf(' ');
    const [kind, text] = [name.slice(0, at), name.slice(at + 1)];
    return {
      name,
      text,
      client:
        kind === 'group' ? { kind, group: text } : { kind: kind === 'producer' ? 'producer' : 'consumer', host: text },
    };
  });
}
