import type { PartitionView } from '../../../projection/view.ts';
import { usePage, useStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { writerOf } from './partition-clients.ts';
import { recentProduceError } from '../shared/client-status.ts';
import { LessonMarks, MachineButton, ProcessButton } from '../shared/CardParts.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { SendBox } from '../../messages/SendBox.tsx';
import { RECENT_US } from '../../../projection/story/narration/report.ts';
import { hasEnded } from '../../messages/message-steps.ts';
import { MessageStatus } from '../../messages/MessageTrace.tsx';
import { obstacleToLeader } from '../../../projection/diagnosis/diagnose.ts';
import type { MouseEvent, ReactNode } from 'react';
import { AcksMenu, acksSetting } from './AcksMenu.tsx';
import { KeyedSendBox } from '../../messages/KeyedSendBox.tsx';
import { isDown } from '../../../projection/leading-replica.ts';
import { ClientZone } from './Zones.tsx';
import { StartFailure } from '../../components/StartFailure.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { offeredLevels } from '../../../app/store/levels.ts';
import { openLevel } from '../shared/open-level.ts';

interface ProducerCardProps {
  readonly partition: PartitionView | null;
  /** The notes of the Partitions level, in which the send box also has a key. */
  readonly topicNotes?: ReactNode;
}

/** A click anywhere else on the card opens Producer. */
const CONTROLS = 'button, a, form, label, input, select';

/** Shows the producer of the partition in focus with the send box, and lists any other producers. */
export function ProducerCard({ partition, topicNotes }: ProducerCardProps) {
  const { store } = usePage().playground;
  const { stage } = useStrings();
  const producers = useSampled((state) => state.view.producers);
  const producer = usePlayground(({ view }) => writerOf(view, partition?.topic));
  const isNamed = usePlayground((state) => state.uiState.revealed !== null) || producers.length > 1;
  const hasMenu = usePlayground((state) => state.uiState.revealed?.hasLanes !== false);
  const rate = usePlayground(({ focus }) => focus?.buffers[producer?.host ?? '']?.recordsPerSecond ?? 0);
  const error = usePlayground(({ view }) => recentProduceError(view, producer?.name ?? '', producer?.acks));
  const isMineFailed = usePlayground(({ focus }) => focus?.message?.delivery.fate.kind === 'failed');
  const opensLevel = usePlayground((state) => !state.uiState.isBareEmbed && offeredLevels(state).includes('producer'));
  if (producer === undefined) return null;
  const open = ({ target, currentTarget }: MouseEvent<HTMLElement>): void => {
    // A menu's clicks also arrive here, although it is drawn elsewhere.
    if (!(target instanceof Element) || !currentTarget.contains(target) || target.closest(CONTROLS) !== null) return;
    // Selecting a text also ends with a click.
    if (document.getSelection()?.isCollapsed === false) return;
    const chosenProducer = target.closest<HTMLElement>('.other-client')?.dataset['client'] ?? producer.host;
    openLevel(store, { level: 'producer', chosenProducer }, currentTarget);
  };
  const isRunning = producer.process === 'running';
  return (
    <ClientCard
      side="producer"
      label={stage.simple.producer}
      hosts={[producer.host]}
      className={isDown(producer) ? 'simple-client dead' : 'simple-client'}
      data-link-end="producer"
      {...(opensLevel ? { onClick: open, 'data-opens-level': true } : {})}
      heading={<MachineButton host={producer.host} name={isNamed ? producer.name : stage.simple.producer} />}
      controls={
        hasMenu ? (
          <AcksMenu
            host={producer.host}
            acks={producer.acks}
            idempotent={producer.idempotent}
            process={producer.process}
          />
        ) : (
          <span className="note">{acksSetting(producer)}</span>
        )
      }
    >
      <ClientZone host={producer.host} />
      {producer.startFailure !== undefined ? (
        <StartFailure host={producer.host} />
      ) : isDown(producer) ? (
        <p className="note bad">{stage.simple.producerIs[producer.process === 'off' ? 'off' : 'down']}</p>
      ) : topicNotes === undefined ? (
        <SendBox producer={producer} partition={partition} />
      ) : (
        <KeyedSendBox host={producer.host} topic={partition?.topic ?? producer.topic} />
      )}
      {producer.idempotent || producer.acks !== -1 || !isRunning ? null : (
        <p className="note idempotence-off">{stage.simple.idempotenceOff}</p>
      )}
      <MessageStatus />
      {error === null ? null : (
        <p className="note bad">
          {stage.simple
            .rejected(error)
            .split(/(?<=_)/)
            .flatMap((part, i) => [part, <wbr key={i} />])}
        </p>
      )}
      {producer.failedCount === 0 ? null : (
        <p className="note bad">{stage.simple.gaveUp(producer.failedCount, isMineFailed)}</p>
      )}
      {isRunning ? null : <ProcessButton machine={producer} name={producer.name} ends="stop" />}
      {topicNotes}
      {topicNotes === undefined && error === null && isRunning && rate > 0 && producer.topic === partition?.topic ? (
        <p className="note rate">{stage.simple.alsoSends(rate)}</p>
      ) : null}
      {producers
        .filter(({ host }) => host !== producer.host)
        .map((other) => (
          <div key={other.host} className="other-client marked" data-client={other.host}>
            <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === other.host} />
            <MachineButton host={other.host} name={other.name} />
            <span className="note">
              {other.process === 'running'
                ? `${other.topic} · ${acksSetting(other)}`
                : other.startFailure === undefined
                  ? stage.processes[other.process]
                  : stage.notStarted}
            </span>
          </div>
        ))}
    </ClientCard>
  );
}

/** Shows the records that the producer cannot deliver, or its children if there are none, or the user's message is one or was just lost. */
export function ProducerProgress({
  partition,
  children,
}: {
  readonly partition: PartitionView | null;
  readonly children: ReactNode;
}) {
  const { simple } = useStrings().stage;
  const host = usePlayground(({ view }) => writerOf(view, partition?.topic)?.host ?? '');
  const buffer = usePlayground(({ focus }) => (focus?.key === partition?.key ? focus?.buffers[host] : undefined));
  const obstacle = usePlayground(({ view }) => (partition === null ? null : obstacleToLeader(view, partition, host)));
  const subject = useSubject({ kind: 'buffer', host });
  const hasJustEnded = usePlayground(
    ({ view: { ownRecord, nowUs } }) =>
      ownRecord !== null && hasEnded(ownRecord.fate) && nowUs < ownRecord.fate.atUs + RECENT_US,
  );
  if (hasJustEnded) return children;
  if (buffer === undefined || buffer.count === 0 || (obstacle === null && !buffer.isDelayed)) return children;
  if (buffer.oldest.some(({ isMine }) => isMine)) return children;
  return (
    <section className="simple-card buffered" data-subject={subject} aria-label={simple.buffered}>
      <p className="figure-line">
        <b>{simple.buffered}</b>
        <strong>{buffer.count}</strong>
        <span className="note">{simple.notAcknowledged}</span>
      </p>
      <ul className="values">
        {buffer.oldest.map(({ value, state, isMine }, i) => (
          <li key={`${i} ${value}`} className={isMine ? 'mine' : undefined}>
            <span>{value}</span>
            <small className={state}>{simple.bufferStates[state]}</small>
          </li>
        ))}
      </ul>
      <p className="note">{obstacle === 'noLeader' ? simple.holdsForNextLeader : simple.holdsUntilAcknowledged}</p>
    </section>
  );
}
