import { listItems, parseEndpoint } from '../../../engine/kernel/address.ts';
import type { NetworkBrokerView } from '../../../projection/network-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { LessonMarks, ProcessButton } from '../shared/CardParts.tsx';
import {
  LISTENER_LISTS,
  withEndpoint,
  withNewListener,
  withoutListener,
  type BrokerChoices,
  type ListenerList,
} from './edit-listeners.ts';
import { ApplyButton, Choice, LogExcerpt } from './NetworkParts.tsx';
import type { NetworkDraft } from './use-network-draft.ts';
import { useSubject } from '../shared/use-subject.ts';

interface BrokerProps {
  readonly broker: NetworkBrokerView;
  readonly draft: NetworkDraft;
  readonly choices: BrokerChoices;
}

interface CardProps extends BrokerProps {
  readonly isOpen: boolean;
  /** This is null for the only broker, whose menus are always shown. */
  readonly onToggle: (() => void) | null;
}

/** Draws a broker with its listeners, as menus if the card is open. */
export function NetworkBrokerCard({ isOpen, onToggle, ...props }: CardProps) {
  const { broker, draft } = props;
  const { network: strings, stage } = usePanelStrings();
  const { host, brokerId, process, problem, configs } = broker;
  const name = stage.broker(brokerId);
  const leads = usePlayground(({ view }) =>
    view.partitions.some(({ topic, leader }) => leader === brokerId && !topic.startsWith('__')),
  );
  const subject = useSubject({ kind: 'listeners', host });
  const added = withNewListener(broker);
  const hasFailed = problem?.kind === 'startFailed';
  const isDown = process !== 'running' && process !== 'starting' && process !== 'stopping';
  return (
    <section
      className={isDown ? 'simple-card network-broker is-down' : 'simple-card network-broker'}
      aria-label={name}
      data-host={host}
      data-link-end={host}
    >
      <LessonMarks isAt={(target) => 'host' in target && target.host === host} />
      <header>
        <h2>{name}</h2>
        {process !== 'running' ? (
          <span className={isDown ? 'network-status failed' : 'network-status'}>{stage.processes[process]}</span>
        ) : leads ? (
          <span className="network-status leads">
            <Icon name="crown" size={12} />
            {strings.leader}
          </span>
        ) : null}
        <span className="mono network-name">{broker.name}</span>
        {!hasFailed && (isDown || onToggle !== null) ? (
          <ProcessButton machine={broker} name={name} ends="kill" />
        ) : null}
        {onToggle === null ? null : (
          <button
            type="button"
            className="btn icon"
            aria-label={strings.editListeners(name)}
            title={strings.editListeners(name)}
            aria-expanded={isOpen}
            onClick={onToggle}
          >
            <Icon name="pencil" size={13} />
          </button>
        )}
      </header>
      {isOpen ? (
        <>
          {LISTENER_LISTS.map((list) => (
            <ListenerMenus key={list} list={list} {...props} />
          ))}
          <footer>
            <button
              type="button"
              className="btn"
              aria-label={strings.addListener}
              disabled={added === null}
              onClick={() => draft.edit(host, { configs: added ?? configs })}
            >
              <Icon name="plus" size={12} />
              {strings.listener}
            </button>
            <ApplyButton draft={draft} />
          </footer>
        </>
      ) : (
        <p className="network-advertised" data-subject={subject}>
          <span className="mono">advertised.listeners</span>
          {listItems(configs['advertised.listeners'] ?? configs['listeners']).map((item, i) => (
            <code key={i}>{item}</code>
          ))}
        </p>
      )}
      {problem === null || hasFailed ? null : (
        <p className={problem.kind === 'outsideHost' ? 'note' : 'note bad'}>{strings.problems.sentence(problem)}</p>
      )}
      <LogExcerpt name={name} lines={broker.log} />
    </section>
  );
}

function ListenerMenus({
  broker: { host, configs },
  draft,
  choices,
  list,
}: BrokerProps & { readonly list: ListenerList }) {
  const strings = usePanelStrings().network;
  const subject = useSubject({ kind: 'listeners', host });
  const items = listItems(configs[list]);
  const controllers = listItems(configs['controller.listener.names']?.toUpperCase());
  return (
    <div className="network-listeners" data-subject={subject}>
      <h3>
        <span className="mono">{list}</span>
        <small>{strings.meanings[list]}</small>
      </h3>
      {items.length === 0 ? <small>{strings.notSet}</small> : null}
      {items.map((item, i) => {
        const endpoint = parseEndpoint(item);
        // The quorum's connections do not go through the network, so a change to their listener would show no effect.
        if (endpoint === null || controllers.includes(endpoint.name))
          return (
            <span key={i} className="mono">
              {item}
            </span>
          );
        const { name } = endpoint;
        const choose = (change: Partial<typeof endpoint>): void =>
          draft.edit(host, { configs: withEndpoint(configs, list, i, { ...endpoint, ...change }) });
        return (
          <div key={i}>
            <span className="mono">{name}://</span>
            <Choice
              label={`${list}: ${name} ${strings.host}`}
              value={endpoint.host}
              options={choices.hosts}
              empty={strings.noHost}
              onChoose={(value) => choose({ host: value })}
            />
            :
            <Choice
              label={`${list}: ${name} ${strings.port}`}
              value={String(endpoint.port)}
              options={choices.ports}
              empty=""
              onChoose={(value) => choose({ port: Number(value) })}
            />
            {i > 0 && list === 'listeners' ? (
              <IconButton
                icon="cross"
                className="ghost"
                label={strings.removeListener(name)}
                onPress={() => draft.edit(host, { configs: withoutListener(configs, name) })}
              />
            ) : null}
          </div>
        );
      })}
    </div>
  );
}

/** Draws the ports that a broker's container publishes on the host. */
export function PublishedPorts({ broker: { host, name, ports }, draft, choices }: BrokerProps) {
  const strings = usePanelStrings().network;
  const shown = ports.length === 0 ? [''] : ports;
  return (
    <div className="network-ports" data-anchor={`${host} ports`}>
      <b>{strings.publishedPort}</b>
      {shown.map((port, i) => (
        <Choice
          key={i}
          label={`${strings.publishedPort}: ${name}`}
          value={port}
          options={['', ...choices.published]}
          empty={strings.noPort}
          onChoose={(value) => draft.edit(host, { ports: shown.with(i, value).filter((one) => one !== '') })}
        />
      ))}
      <small>{strings.portOrder}</small>
    </div>
  );
}
