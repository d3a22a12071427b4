import { memo, type MouseEvent, type ReactNode } from 'react';
import { producerLevelOf } from '../../../app/store/levels.ts';
import { select } from '../../../app/store/selection.ts';
import { isTaught } from '../../../app/store/selectors.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { GridMember, GridProducer, GridReader } from '../../../projection/grid/grid-clients.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { SendBox } from '../../messages/SendBox.tsx';
import { ProducerLoad, ReaderLoad } from '../load/ClientLoad.tsx';
import { MachineButtons } from './MachineButtons.tsx';
import { boxStyle } from '../simple/box-style.ts';
import { below } from '../shared/CardParts.tsx';
import { ClientCard, type ClientCardProps } from '../shared/ClientCard.tsx';
import { NoClientsCard } from '../simple/ExternalCards.tsx';
import { CrossZoneFigure } from '../simple/Zones.tsx';
import { AddButton } from './AddButtons.tsx';
import { isAtReader, isGroup, shownProducers, shownReaders, showReader, subjectOf } from './client-actions.ts';
import { FaultBadge } from './Faults.tsx';
import type { GridFrame } from './grid-frame.ts';
import { networkFaults } from './grid-selectors.ts';
import { MenuButton } from './MenuButton.tsx';
import { contextMenuOf, openMenu, openSubject } from './open-menu.ts';
import { selectedRow, shownRows } from '../../../app/store/cluster-rows.ts';

/** More tokens than this are counted instead. */
const MAX_TOKENS = 4;
const MAX_MEMBERS = 4;
const MAX_OPEN = 2;

/** Draws the producers at the left of the grid, and the readers at its right. */
export const ClientCards = memo(function ClientCards({ frame }: { readonly frame: GridFrame }) {
  const strings = usePanelStrings().cluster;
  const producers = usePlayground(shownProducers);
  // Under load, a lag changes with every frame.
  const readers = useSampled(shownReaders, frame.load === null ? 'exact' : 'sampled');
  const topic = usePlayground((state) => selectedRow(state)?.topic);
  const hasHint = usePlayground(({ uiState }) => uiState.revealed === null) && topic !== undefined;
  const hasZones = usePlayground(({ view }) => view.zones.length > 1);
  const awaitsClients = usePlayground(
    ({ view, status }) => status?.host === 'served' && view.producers.length + view.externals.length === 0,
  );
  const isFull = frame.clients === 'cards';
  const isLoaded = frame.load !== null;
  const sender = senderOf(producers, topic);
  // The groups of the selected topic list their members. Among many cards, only the first has room for that.
  const opened = readers
    .filter((one) => isGroup(one) && one.topics.includes(topic ?? ''))
    .slice(0, readers.length > MAX_OPEN ? 1 : MAX_OPEN);
  const writes = readers.filter(({ kind }) => kind === 'processor');
  return (
    <>
      <div className="grid-clients" style={boxStyle(frame.producers)} data-side="producer" data-scrolls>
        <div data-cards>
          {producers.map((producer) => (
            <ProducerCard
              key={producer.host}
              producer={producer}
              isFull={isFull}
              sends={isFull && producer === sender && !isLoaded}
              load={!isLoaded ? 'none' : producer === sender ? 'all' : 'slider'}
            />
          ))}
          {writes.map((reader) => (
            <OutputCard key={reader.id} reader={reader} />
          ))}
          {awaitsClients && isFull ? <NoClientsCard /> : null}
          <AddButton thing="producer" />
        </div>
        {isFull && hasHint && !isLoaded && producers.length + writes.length <= MAX_OPEN ? (
          <p className="grid-hint">
            {frame.cells === 'numbers' ? `${strings.numberHint} ${strings.dragHint}` : strings.dragHint}
          </p>
        ) : null}
      </div>
      <div className="grid-clients" style={boxStyle(frame.readers)} data-side="consumer" data-scrolls>
        <div data-cards>
          {readers.map((reader) => (
            <ReaderCard
              key={`${reader.kind} ${reader.id}`}
              reader={reader}
              isFull={isFull}
              isOpen={isFull && !isLoaded && opened.includes(reader)}
              isLoaded={isLoaded}
            />
          ))}
          <AddButton thing="group" />
        </div>
        {isFull && hasZones ? <CrossZoneFigure /> : null}
        {isLoaded ? <MachineButtons hasNote={isFull && readers.length < 2 && !hasZones} /> : null}
      </div>
    </>
  );
});

/** Returns the producer that has the send box: the first running one of the selected topic, or else of any. */
export function senderOf(producers: readonly GridProducer[], topic: string | undefined): GridProducer | undefined {
  const running = producers.filter(({ process }) => process === 'running');
  return running.find((one) => one.topic === topic) ?? running[0];
}

/** Sends into the selected row, or else into the first row of the producer's topic, which it then selects. */
export function RowSendBox({ host }: { readonly host: string }) {
  const { store } = usePage().playground;
  const producer = usePlayground(({ view }) => view.producers.find((one) => one.host === host));
  const partition = usePlayground(
    (state) => [selectedRow(state), ...shownRows(state)].find((row) => row?.topic === producer?.topic) ?? null,
  );
  const follow = (): void => {
    if (partition !== null && partition.key !== selectedRow(store.getState())?.key)
      select(store, { kind: 'partition', key: partition.key });
  };
  return producer === undefined ? null : <SendBox producer={producer} partition={partition} onSent={follow} />;
}

interface CardProps extends Pick<ClientCardProps, 'side' | 'hosts' | 'isMarked'> {
  readonly subject: ReturnType<typeof subjectOf>;
  readonly name: string;
  readonly isDead?: boolean;
  readonly onOpen: (from: HTMLElement) => void;
  /** The content to the right of the name. */
  readonly figure?: ReactNode;
  readonly children: ReactNode;
}

/** A click anywhere on a card opens its client, and the caret opens its menu. */
function Card({ subject, name, isDead = false, onOpen, figure, children, ...card }: CardProps) {
  const { side, hosts } = card;
  const { store } = usePage().playground;
  const hasMenus = usePlayground((state) => isTaught(state, 'menus'));
  const faults = usePlayground(networkFaults).ofClients.filter(({ a, b }) => hosts.includes(a) || hosts.includes(b));
  const open = ({ target, currentTarget }: MouseEvent<HTMLElement>): void => {
    // A menu's clicks also arrive here, although it is drawn elsewhere.
    if (!(target instanceof Element) || !currentTarget.contains(target)) return;
    if (target.closest('button:not(.grid-client-name), form, .step-slider') === null) onOpen(currentTarget);
  };
  return (
    <ClientCard
      {...card}
      label={name}
      className={isDead ? 'grid-client dead' : 'grid-client'}
      data-anchor={`${side} ${hosts.join(' ')}`}
      onClick={open}
      {...contextMenuOf(store, subject)}
      heading={
        <button type="button" className="grid-client-name" title={name}>
          {name}
        </button>
      }
      controls={
        <>
          {hasMenus ? <MenuButton subject={subject} name={name} /> : null}
          {figure}
        </>
      }
    >
      {children}
      <FaultBadge links={faults} />
    </ClientCard>
  );
}

const ProducerCard = memo(function ProducerCard(props: {
  readonly producer: GridProducer;
  readonly isFull: boolean;
  readonly sends: boolean;
  /** Which of its controls the card has under load. */
  readonly load: 'none' | 'slider' | 'all';
}) {
  const { store } = usePage().playground;
  const { cluster: strings, stage, served } = usePanelStrings();
  const { host, name, topic, process, bufferedCount, failedCount } = props.producer;
  const subject = { kind: 'machine', host } as const;
  const isRunning = process === null || process === 'running';
  const isLoaded = props.load !== 'none' && process !== null;
  return (
    <Card
      {...{ subject, hosts: [host], isDead: !isRunning }}
      side="producer"
      name={name === '' ? served.external.unnamed : name}
      onOpen={(from) => openSubject(store, subject, from, producerLevelOf(store.getState(), host))}
    >
      {isLoaded ? (
        <ProducerLoad host={host} isWide={props.isFull} hasConfigs={props.load === 'all'} />
      ) : props.isFull || (isRunning && bufferedCount === 0) ? (
        <p>{topic === null ? served.external.client : strings.writesTo(topic)}</p>
      ) : null}
      {!isRunning ? (
        <p className="bad">{stage.processes[process]}</p>
      ) : bufferedCount > 0 && !isLoaded ? (
        <p className="held">{strings.buffered(bufferedCount)}</p>
      ) : null}
      {isRunning && failedCount > 0 ? <p className="bad">{strings.failedSends(failedCount)}</p> : null}
      {props.sends ? <RowSendBox host={host} /> : null}
    </Card>
  );
});

/** A processor also writes, so it has a card among the producers too. Lesson marks go on its other card. */
function OutputCard({ reader }: { readonly reader: GridReader }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().cluster;
  const topic = usePlayground(
    ({ view }) => view.consumers.find(({ group }) => group === reader.id)?.processor?.outputTopic,
  );
  return (
    <Card
      {...{ subject: subjectOf(reader), name: reader.id }}
      side="producer"
      hosts={reader.members.map(({ host }) => host)}
      isMarked={() => false}
      onOpen={(from) => {
        const level = producerLevelOf(store.getState(), reader.members[0]?.host ?? '');
        if (level === undefined) showReader(store, reader, from);
        else openSubject(store, subjectOf(reader), from, level);
      }}
    >
      <p>{strings.writesTo(topic ?? '')}</p>
    </Card>
  );
}

const ReaderCard = memo(function ReaderCard(props: {
  readonly reader: GridReader;
  readonly isFull: boolean;
  readonly isOpen: boolean;
  readonly isLoaded: boolean;
}) {
  const { reader, isFull, isOpen, isLoaded } = props;
  const { store } = usePage().playground;
  const { cluster: strings, served } = usePanelStrings();
  const { id, kind, topics, state, lag, members } = reader;
  const shown = !isOpen ? [] : members.length > MAX_MEMBERS ? members.slice(0, MAX_MEMBERS - 1) : members;
  const lagText =
    lag === null ? null : (
      <span className="grid-lag">
        {strings.lag} <b>{isLoaded ? lag.toLocaleString('en') : lag}</b>
      </span>
    );
  const pausedCount = members.filter(({ status }) => status === 'paused').length;
  const downCount = members.filter(({ status }) => DOWN.has(status)).length;
  const isDead = downCount > 0 && downCount === members.length;
  return (
    <Card
      {...{ subject: subjectOf(reader), figure: isFull ? lagText : null, isDead }}
      side="consumer"
      name={id === '' ? served.external.unnamed : id}
      hosts={members.map(({ host }) => host)}
      onOpen={(from) => showReader(store, reader, from)}
      isMarked={(target) => isAtReader(target, reader)}
    >
      <p>{isFull ? strings.reads(strings.readerKinds[kind], topics) : lagText}</p>
      {isLoaded ? <ReaderLoad hosts={members.map(({ host }) => host)} isWide={isFull} /> : null}
      {state === 'stable' ? null : (
        <p className={state === 'noCoordinator' ? 'bad' : 'changing'}>{strings.groupStates[state]}</p>
      )}
      {pausedCount === 0 ? null : <p className="held">{strings.pausedCount(pausedCount)}</p>}
      {downCount === 0 || shown.length === members.length ? null : (
        <p className="bad">{strings.downCount(downCount)}</p>
      )}
      {shown.map((member, i) => (
        <MemberRow key={`${member.host} ${i}`} member={member} namesTopic={topics.length > 1} />
      ))}
      {isOpen && shown.length < members.length ? <p>{strings.moreMembers(members.length - shown.length)}</p> : null}
    </Card>
  );
});

const DOWN: ReadonlySet<GridMember['status']> = new Set(['killed', 'stopped', 'off', 'missing']);

function MemberRow({
  member: { host, name, status, keys },
  namesTopic,
}: {
  readonly member: GridMember;
  readonly namesTopic: boolean;
}) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().cluster;
  const subject = { kind: 'machine', host } as const;
  const mark = DOWN.has(status)
    ? 'down'
    : status === 'paused'
      ? 'paused'
      : status === 'reading' || status === 'idle'
        ? 'up'
        : 'starting';
  return (
    <div className="grid-member" data-anchor={`consumer ${host}`} {...contextMenuOf(store, subject)}>
      <button type="button" aria-haspopup="menu" onClick={(event) => openMenu(store, subject, below(event))}>
        <span className={`process-mark ${mark}`}>
          {mark === 'down' || mark === 'paused' ? <Icon name={mark === 'down' ? 'cross' : 'pause'} size={12} /> : null}
        </span>
        <span>{name}</span>
      </button>
      <p>
        {keys.length === 0 ? strings.noPartitions : null}
        {keys.length > MAX_TOKENS || (namesTopic && keys.length > 0) ? (
          <b title={keys.join(', ')}>{strings.partitionCount(keys.length)}</b>
        ) : (
          keys.map((key) => (
            <b key={key} title={key}>
              {parsePartitionName(key).partition}
            </b>
          ))
        )}
      </p>
    </div>
  );
}
