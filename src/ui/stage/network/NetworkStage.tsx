import { useRef, useState, type ReactNode } from 'react';
import '../../theme/network.css';
import type { NetworkBrokerView, NetworkView, Place } from '../../../projection/network-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bootstrapChoices, brokerChoices, endpointsOf, type BrokerChoices } from './edit-listeners.ts';
import { NetworkBrokerCard, PublishedPorts } from './NetworkBrokerCard.tsx';
import { NetworkClientCard } from './NetworkClientCard.tsx';
import { NetworkLinks } from './NetworkLinks.tsx';
import { useNetworkDraft } from './use-network-draft.ts';

/** On a narrower stage the networks stack. */
const MIN_WIDE = 860;
const MIN_WIDE_SHARED = 720;
/** On a stage of this width, the scenario's text is shown beside the networks. */
const MIN_WITH_TEXT = 1280;

/** Draws the host and the container network, with each client's way to its leaders. */
export function NetworkStage({ width }: { readonly width: number }) {
  const network = usePlayground(({ view }) => view.network);
  const text = usePlayground(({ view, preferences }) => view.run.text[preferences.language]);
  return network === null ? null : (
    <div className={text !== '' && width >= MIN_WITH_TEXT ? 'network-stage with-text' : 'network-stage'} tabIndex={0}>
      <Scene network={network} width={width} />
      {text === '' ? null : <ScenarioText text={text} />}
    </div>
  );
}

function Scene({ network, width }: { readonly network: NetworkView; readonly width: number }) {
  const area = useRef<HTMLFieldSetElement>(null);
  const draft = useNetworkDraft(network);
  const [chosen, setChosen] = useState<string | null>(null);
  const { brokers, clients } = draft.edited;
  const open = brokers.length === 1 ? brokers[0] : brokers.find(({ host }) => host === chosen);
  const isShared = new Set([...brokers, ...clients].map(({ place }) => place)).size === 1;
  const isStacked = width < (isShared ? MIN_WIDE_SHARED : MIN_WIDE);
  const isCrowded =
    open === undefined ||
    brokers.length > 1 ||
    open.log.length > 0 ||
    endpointsOf(open.configs, 'listeners').length > 2;
  const addresses = [
    ...bootstrapChoices(draft.edited),
    ...network.clients.flatMap(({ configs }) => configs['bootstrap.servers'] ?? []),
  ];
  const choicesOf = (broker: NetworkBrokerView): BrokerChoices =>
    brokerChoices(broker, ...network.brokers.filter(({ host }) => host === broker.host));
  const portsOf = (broker: NetworkBrokerView): ReactNode =>
    isShared || broker.place === 'host' ? null : (
      <PublishedPorts key={broker.host} broker={broker} draft={draft} choices={choicesOf(broker)} />
    );
  const brokerCards = (place?: Place): ReactNode =>
    brokers
      .filter((one) => isShared || one.place === place)
      .map((broker) => (
        <div key={broker.host} className="network-server">
          {isStacked ? null : portsOf(broker)}
          <NetworkBrokerCard
            broker={broker}
            draft={draft}
            choices={choicesOf(broker)}
            isOpen={broker === open}
            onToggle={brokers.length === 1 ? null : () => setChosen(broker === open ? null : broker.host)}
          />
        </div>
      ));
  const clientCards = (place?: Place): ReactNode =>
    clients
      .filter((one) => isShared || one.place === place)
      .map((client) => (
        <NetworkClientCard
          key={client.host}
          client={client}
          draft={draft}
          choices={addresses}
          form={place !== 'container' ? 'full' : isCrowded && !isStacked ? 'folded' : 'compact'}
          hasApply={open === undefined ? client === clients[0] : isStacked && draft.changed.includes(client.host)}
        />
      ));
  return (
    <fieldset
      ref={area}
      data-drawing
      className={isStacked ? 'network-scene is-stacked' : 'network-scene'}
      disabled={draft.isLocked}
    >
      {isShared ? (
        <Zone place="shared">
          <div>{clientCards()}</div>
          <div>{brokerCards()}</div>
        </Zone>
      ) : (
        <>
          <Zone place="host">
            {clientCards('host')}
            {brokerCards('host')}
          </Zone>
          {isStacked ? <div className="network-gap">{brokers.map(portsOf)}</div> : null}
          <Zone place="container">
            {/* Under several brokers, a client would be out of view. */}
            {brokers.length > 1 ? clientCards('container') : null}
            {brokerCards('container')}
            {brokers.length > 1 ? null : clientCards('container')}
          </Zone>
        </>
      )}
      <NetworkLinks area={area} clients={clients} />
    </fieldset>
  );
}

function Zone({ place, children }: { readonly place: Place | 'shared'; readonly children: ReactNode }) {
  const strings = usePanelStrings().network;
  return (
    <section className={`network-zone in-${place}`} aria-label={strings.places[place]}>
      <header>
        <Icon name={place === 'host' ? 'laptop' : place === 'shared' ? 'globe' : 'container'} size={16} />
        <h2>{strings.places[place]}</h2>
        {place === 'shared' ? null : <small>{strings.placeNotes[place]}</small>}
      </header>
      {children}
    </section>
  );
}

/** Shows the paragraphs of a scenario's text. A first line is a heading, and indented lines are code. */
function ScenarioText({ text }: { readonly text: string }) {
  return (
    <div className="simple-card network-text">
      {text.split('\n\n').map((paragraph, i) => {
        const [first, ...lines] = paragraph.split('\n');
        return lines.length === 0 ? (
          <p key={i}>{first}</p>
        ) : (
          <div key={i}>
            <b>{first}</b>
            {lines.some((line) => line.startsWith(' ')) ? (
              <pre className="mono" tabIndex={0}>
                {lines.join('\n')}
              </pre>
            ) : (
              lines.map((line, j) => <p key={j}>{line}</p>)
            )}
          </div>
        );
      })}
    </div>
  );
}
