import { useEffect, useState } from 'react';
import type { ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import { messageCountOf, type BrokerView, type MessageView, type QuorumServerView } from '../../projection/view.ts';
import { byteSize } from '../../projection/narration/format.ts';
import { brokerByHost, linkBetween } from '../../app/store/selectors.ts';
import { usePage, usePanelStrings, usePlayground, useStrings } from '../context/playground-context.tsx';
import { CompareCodecsLink } from '../stage/producer/codecs/CompareCodecsLink.tsx';
import { Pairs, type Pair } from '../components/Pairs.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { assignStableSlots } from '../layout/stable-slots.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { MessagePanel } from './message/MessagePanel.tsx';
import { useOpenedMessage } from './message/use-opened-message.ts';
import { ExternalDetails } from './ExternalDetails.tsx';
import { MachineActions } from '../menus/MachineActions.tsx';
import { WhyButton } from './why/WhyButton.tsx';
import { tagText } from '../stage/shared/tag-text.ts';
import { EventSteps } from '../timeline/EventSteps.tsx';
import { serverRoleText } from '../i18n/quorum-status.ts';
import { select } from '../../app/store/selection.ts';
import { SubjectLink } from '../subject/OverviewParts.tsx';

/** Lists the messages in flight. */
export function MessagesInFlight() {
  const { playground } = usePage();
  const strings = useStrings();
  useAllMessages();
  const messages = usePlayground((state) => state.view.messages);
  const count = usePlayground((state) => messageCountOf(state.view));
  const [places, setPlaces] = useState<readonly (number | null)[]>([]);
  const next = assignStableSlots(
    places,
    messages.map((message) => message.id),
    LISTED_MESSAGES,
  );
  if (next.some((id, i) => id !== (places[i] ?? null))) setPlaces(next);
  return (
    <section className="sec">
      <p className="note first">{strings.stage.packetsAria(count)}</p>
      <ul className="plain-list under-way">
        {next.map((id, i) => {
          const message = id === null ? undefined : messages.find((row) => row.id === id);
          return message === undefined ? (
            <li key={`free ${i}`} aria-hidden />
          ) : (
            <li key={message.id}>
              <button
                type="button"
                className="link"
                onClick={() => select(playground.store, { kind: 'message', id: message.id })}
              >
                {tagText(message, strings.stage.tag)}
              </button>
              <span className="dim">{`${message.from} → ${message.to}`}</span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

const LISTED_MESSAGES = 24;

/**
 * Subscribes to all messages. They dominate each view in the dense layout, so machine and link details do not use them.
 */
function useAllMessages(): void {
  const { playground } = usePage();
  useEffect(() => playground.watchMessages(), [playground]);
}

export function MachineDetails({ host }: { readonly host: string }) {
  const strings = useStrings();
  const broker = usePlayground((state) => brokerByHost(state.view, host));
  const server = usePlayground((state) => state.view.quorum.servers.find((row) => row.host === host) ?? null);
  const producer = usePlayground((state) => state.view.producers.find((row) => row.host === host) ?? null);
  const consumer = usePlayground((state) => state.view.consumers.find((row) => row.host === host) ?? null);
  const external = usePlayground((state) => state.view.externals.find((row) => row.host === host) ?? null);
  return (
    <div className="stack">
      {external === null ? null : <ExternalDetails client={external} />}
      {broker === null ? null : <BrokerDetails broker={broker} strings={strings} />}
      {server === null ? null : <ServerDetails server={server} strings={strings} />}
      {producer === null ? null : <ProducerDetails producer={producer} strings={strings} />}
      {consumer === null ? null : <ConsumerDetails consumer={consumer} strings={strings} />}
      <section className="stack sec">
        <MachineActions host={host} />
        <EventSteps
          of={{ kind: 'machine', host }}
          name={broker === null ? host : strings.stage.broker(broker.brokerId)}
        />
      </section>
    </div>
  );
}

function BrokerDetails({ broker, strings }: { readonly broker: BrokerView; readonly strings: Dictionary }) {
  const { details, controlPlane } = strings;
  const { registration } = broker;
  const { counters } = broker.disk;
  return (
    <>
      <section className="sec">
        <Pairs
          rows={[
            [details.process, strings.stage.processes[broker.process]],
            [details.since, clockText(broker.processSinceUs, 'millis'), 'mono'],
            ...(registration === undefined
              ? ([
                  [details.session, details.sessions[broker.session]],
                  [details.controller, broker.isController ? details.yes : details.no],
                ] as const)
              : ([
                  [controlPlane.registration, controlPlane.registrations[registration.state]],
                  [
                    controlPlane.metadataOffset,
                    registration.isStale
                      ? controlPlane.stale(String(registration.metadataOffset))
                      : (registration.metadataOffset ?? UNKNOWN),
                  ],
                ] as const)),
            [details.rack, broker.rack ?? details.none],
            [details.flushed, byteSize(broker.disk.flushedBytes)],
            [details.dirty, byteSize(broker.disk.dirtyBytes)],
            [
              details.diskWrites,
              details.diskWritesText(byteSize(counters.flushedBytes), byteSize(counters.writtenBackBytes)),
            ],
            [
              details.diskReads,
              details.diskReadsText(
                byteSize(counters.cacheReadBytes),
                byteSize(counters.deviceReadBytes),
                byteSize(counters.sendfileBytes),
              ),
            ],
          ]}
        />
      </section>
      <section className="sec">
        <h3>{details.replicas}</h3>
        <table className="grid replicas">
          <thead>
            <tr>
              <th scope="col">{details.replica}</th>
              <th scope="col">{details.role}</th>
              <th scope="col" className="num">
                {strings.panel.epoch}
              </th>
              <th scope="col" className="num">
                HW
              </th>
              <th scope="col" className="num">
                LEO
              </th>
            </tr>
          </thead>
          <tbody>
            {broker.replicas.map((replica) => (
              <tr key={replica.key}>
                <th scope="row">
                  <SubjectLink to={{ kind: 'partition', key: replica.key }}>{replica.key}</SubjectLink>
                </th>
                <td>{strings.stage.replicaRoles[replica.role]}</td>
                {[
                  replica.leaderEpoch < 0 ? UNKNOWN : replica.leaderEpoch,
                  replica.highWatermark,
                  replica.logEndOffset,
                ].map((value, i) => (
                  <td key={`${i} ${String(value).length}`} className="num">
                    {value}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </>
  );
}

/** The placeholder for in-memory state when the process is not running. */
const UNKNOWN = '–';

function ServerDetails({ server, strings }: { readonly server: QuorumServerView; readonly strings: Dictionary }) {
  const { details, controlPlane } = strings;
  const mode = usePlayground((state) => state.view.run.mode);
  const isBroker = usePlayground(({ view }) => brokerByHost(view, server.host) !== null);
  const isUp = server.role !== 'none';
  return (
    <section className="sec">
      {isBroker ? <h3>{controlPlane.controller(server.serverId)}</h3> : null}
      <Pairs
        rows={[
          [details.process, strings.stage.processes[server.process]],
          [details.role, serverRoleText(strings, server, mode)],
          [mode === 'kraft' ? controlPlane.epoch : details.zabEpoch, isUp ? server.epoch : UNKNOWN],
          mode === 'kraft'
            ? [controlPlane.logEndOffset, isUp ? server.logPosition : UNKNOWN]
            : [details.zxid, isUp ? `0x${server.logPosition.toString(16)}` : UNKNOWN, 'mono'],
        ]}
      />
    </section>
  );
}

function ProducerDetails({ producer, strings }: { readonly producer: ProducerView; readonly strings: Dictionary }) {
  const { details } = strings;
  return (
    <section className="stack sec">
      <Pairs
        rows={[
          [details.process, strings.stage.processes[producer.process]],
          [details.acks, producer.acks === -1 ? strings.stage.acksAll : producer.acks],
          [details.idempotent, producer.idempotent ? details.yes : details.no],
          [details.topic, producer.topic],
          [details.inFlight, producer.inFlightCount],
          ...compressionRows(producer, strings),
          [details.waiting, producer.waitingRecordCount],
          [details.acknowledged, producer.acknowledgedCount],
          [details.failed, producer.failedCount],
          [details.lastError, producer.lastError ?? details.none],
        ]}
      />
      <CompareCodecsLink host={producer.host} />
      <h3>{details.leaders}</h3>
      <Pairs
        rows={producer.leaders.map((row) => [
          row.key,
          `${row.leader < 0 ? '–' : strings.stage.broker(row.leader)}, ${strings.stage.epoch(row.leaderEpoch)}`,
        ])}
      />
    </section>
  );
}

const US_PER_MS = 1000;

/** Returns no rows for a producer without compression. */
function compressionRows({ compression }: ProducerView, { details }: Dictionary): readonly Pair[] {
  if (compression === null) return [];
  const { codec, recordBytes, compressedBytes, cpuUs } = compression;
  const ratio = compressedBytes === 0 ? UNKNOWN : (recordBytes / compressedBytes).toFixed(1);
  return [
    [details.compression, details.compressionRatio(codec, ratio)],
    [details.compressionBytes, `${byteSize(recordBytes)} → ${byteSize(compressedBytes)}`],
    [details.compressionCost, cpuUs < US_PER_MS ? `${Math.round(cpuUs)} µs` : `${(cpuUs / US_PER_MS).toFixed(1)} ms`],
  ];
}

function ConsumerDetails({ consumer, strings }: { readonly consumer: ConsumerView; readonly strings: Dictionary }) {
  const { details } = strings;
  return (
    <section className="sec">
      {consumer.group === null ? null : (
        <p className="subject-links">
          <SubjectLink to={{ kind: 'group', group: consumer.group }}>
            {strings.charts.group(consumer.group)}
          </SubjectLink>
        </p>
      )}
      <Pairs
        rows={[
          [details.process, strings.stage.processes[consumer.process]],
          [details.consumed, consumer.consumedCount],
          ...(consumer.processor === undefined
            ? []
            : [[strings.stage.outputTopic, consumer.processor.outputTopic] as const]),
        ]}
      />
      <h3>
        {consumer.share === undefined
          ? details.positions
          : strings.stage.partitions.group.shareName(consumer.share.spec.group)}
      </h3>
      <Pairs
        rows={consumer.positions.map((row) => [row.key, `${row.position ?? '–'}, HW ${row.highWatermark ?? '–'}`])}
      />
    </section>
  );
}

export function LinkDetails({ a, b }: { readonly a: string; readonly b: string }) {
  const { details, inspector } = usePanelStrings();
  const link = usePlayground((state) => linkBetween(state.view, a, b));
  const isCutFrom = (from: string): boolean =>
    link?.cut === 'both' || link?.cut === (link?.a === from ? 'aToB' : 'bToA');
  const direction = (from: string, to: string): Pair => [
    `${from} → ${to}`,
    inspector[isCutFrom(from) ? 'cut' : 'connected'],
  ];
  return (
    <section className="sec">
      <Pairs
        rows={[direction(a, b), direction(b, a), [inspector.delayed, link?.slow === true ? details.yes : details.no]]}
      />
    </section>
  );
}

/** Shows the full message if the session can open it, and otherwise the summary from the view. */
export function MessageDetails({ id }: { readonly id: number }) {
  const strings = useStrings();
  const opened = useOpenedMessage(id);
  const message = usePlayground((state) => state.view.messages.find((row) => row.id === id) ?? null);
  useAllMessages();
  if (opened !== null && opened !== undefined) return <MessagePanel key={id} opened={opened} />;
  if (message === null)
    return <p className="empty">{opened === undefined ? strings.flow.message.looking : strings.details.messageGone}</p>;
  return (
    <section className="sec">
      <h3 className="f15">
        {tagText(message, strings.stage.tag)}
        <WhyButton question={{ kind: 'message', id }} about={message.api} />
      </h3>
      <Pairs rows={messageRows(message, strings)} />
    </section>
  );
}

function messageRows(message: MessageView, strings: Dictionary): Pair[] {
  const { details } = strings;
  return [
    [details.api, `${message.api} (${message.answer ? details.answer : details.request})`],
    [details.from, message.from],
    [details.to, message.to],
    [details.sent, clockText(message.sentUs, 'millis'), 'mono'],
    message.held ? [details.arrives, details.held] : [details.arrives, clockText(message.arrivesUs, 'millis'), 'mono'],
    [details.size, details.bytes(message.sizeBytes)],
  ];
}
