import { memo, useMemo, type MouseEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { SimpleCard, SimpleLayout } from '../../layout/simple-layout.ts';
import type { PartitionView, BrokerView, ReplicaView } from '../../../projection/view.ts';
import { usePlayground, useStrings, usePage, useModeStrings } from '../../context/playground-context.tsx';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { appearanceOfHost, type BrokerAppearance, replicaAppearance } from '../shared/appearance.ts';
import { useFaultChips, useSessionSecondsLeft } from '../shared/broker-chips.ts';
import { LessonMarks, MachineButton, ProcessButton, below } from './CardParts.tsx';
import { Icon } from '../../components/Icon.tsx';
import { recordsOnBroker } from '../../../projection/focus/focus-view.ts';
import { ROLE_CHIPS } from './replica-role.ts';
import { useSharedWindow } from './use-shared-window.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { Tank } from '../tank/Tank.tsx';
import { showRecord, showClickedRecord } from '../../menus/show-record.ts';
import { replicaStatusOf } from '../../../projection/diagnosis/replica-status.ts';
import { OwnWatermark } from './OwnWatermark.tsx';

interface CardProps {
  readonly card: SimpleCard;
  readonly layout: SimpleLayout;
  readonly partition: PartitionView | null;
}

/** Draws a broker with its replica of the partition in focus. */
export const SimpleBrokerCard = memo(function SimpleBrokerCard(props: CardProps) {
  const broker = usePlayground((state) => brokerByHost(state.view, props.card.host));
  const appearance = usePlayground((state) => appearanceOfHost(state.view, props.card.host));
  return broker === null || appearance === null ? null : <Card {...props} broker={broker} appearance={appearance} />;
});

function Card({
  card,
  layout,
  partition,
  broker,
  appearance,
}: CardProps & { readonly broker: BrokerView; readonly appearance: BrokerAppearance }) {
  const { stage, controlPlane } = useStrings();
  const revealed = usePlayground((state) => state.uiState.revealed);
  const isInElr = revealed?.elr === true && partition?.elr?.includes(broker.brokerId) === true;
  const fenced = broker.registration?.state === 'fenced' ? controlPlane.registrations.fenced : undefined;
  const status = useFaultChips(broker, appearance)[0]?.text ?? fenced;
  const fault = isInElr
    ? [appearance === 'dead' ? stage.processes[broker.process] : status, controlPlane.inElr].filter(Boolean).join(' · ')
    : status;
  const name = stage.broker(broker.brokerId);
  const replica = card.hasReplica ? broker.replicas.find(({ key }) => key === partition?.key) : undefined;
  const header = card.hasReplica ? layout.header : 'stacked';
  const isController = broker.isController && appearance !== 'dead' && revealed?.controlPlane === true;
  return (
    <section
      className={`simple-card simple-broker ${appearance} ${header}${replica === undefined && header === 'stacked' ? ' no-replica' : ''}`}
      style={{ left: card.x, top: card.y, width: card.width, height: card.height }}
      aria-label={name}
      data-host={card.host}
    >
      <LessonMarks
        isAt={(target) =>
          'host' in target && target.host === card.host && (target.kind === 'machine' || target.key === partition?.key)
        }
      />
      {isController ? (
        <span className="controller-tag">
          <Icon name="hexagon" size={10} />
          {stage.chips.controller}
        </span>
      ) : null}
      <header>
        <h2>
          {appearance === 'live' ? <i className="dot" /> : <Icon name={STATE_ICONS[appearance]} size={13} />}
          {revealed === null ? name : <MachineButton host={card.host} name={name} />}
        </h2>
        <ProcessButton machine={broker} name={name} ends="kill" />
      </header>
      {replica === undefined || partition === null ? (
        <p className="role">{fault ?? stage.simple[partition === null ? 'noPartition' : 'noReplica']}</p>
      ) : (
        <Replica card={card} layout={layout} partition={partition} broker={broker} replica={replica} fault={fault} />
      )}
      <SessionCountdown
        broker={broker}
        top={layout.tank.top + (header !== 'full' && card.hasReplica ? layout.tank.height : 0)}
      />
    </section>
  );
}

const STATE_ICONS = {
  dead: 'cross',
  zombie: 'ghost',
  isolated: 'cut',
  paused: 'pause',
  starting: 'clock',
  recovering: 'disk',
} as const;

interface ReplicaProps extends CardProps {
  readonly partition: PartitionView;
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
  /** What is wrong with the broker. It takes the place of the replica's status. */
  readonly fault: string | undefined;
}

function Replica({ card, layout: { tank }, partition, broker, replica, fault }: ReplicaProps) {
  const { store } = usePage().playground;
  const { stage } = useStrings();
  const { brokerId } = broker;
  const revealed = usePlayground((state) => state.uiState.revealed);
  const contents = usePlayground((state) => recordsOnBroker(state.focus, partition.key, brokerId));
  const status = usePlayground(useShallow(({ view }) => replicaStatusOf(partition, view, broker)));
  const { window } = useSharedWindow(partition.key, tank.rows);
  const isDead = isDown(broker) || replica.role === 'failed';
  const appearance = replicaAppearance(replica, partition, broker, isDead);
  const role = ROLE_CHIPS[status.role];
  const { statuses } = stage.simple;
  const activity = replica.divergedFrom === null ? statuses[status.activity] : statuses.diverged(replica.divergedFrom);
  const showsDisk = revealed?.disk === true;
  const shown = useMemo(
    () => (showsDisk ? replica : { ...replica, flushedOffset: replica.logEndOffset, rolledAt: [] }),
    [replica, showsDisk],
  );
  const hasOwnWatermark =
    revealed?.offsets === true && (status.role !== 'leader' || replica.committedOffset !== undefined);
  const width = card.width - 2 * card.pad - 2;
  const open = (event: MouseEvent): void => void showRecord(store, { brokerId, offset: null }, below(event));
  return (
    <>
      <p className="role">
        <span className={`role-chip ${role.style}`}>
          <Icon name={role.icon} size={12} />
          {stage.simple.roles[role.name]}
        </span>
        <span>{fault ?? activity}</span>
      </p>
      <div
        className="tank"
        style={{ left: card.pad, top: tank.top }}
        role="presentation"
        onClickCapture={(event) => showClickedRecord(store, brokerId, event)}
      >
        <svg width={width} height={tank.height} aria-hidden="true">
          <Tank
            replica={shown}
            appearance={appearance}
            isDead={isDead}
            window={window}
            x={0}
            y={0}
            width={width}
            height={tank.height}
            numbered
            contents={contents}
            hidesEpochs={revealed?.epochs !== true}
          />
          {hasOwnWatermark ? (
            <OwnWatermark replica={replica} window={window} width={width} height={tank.height} />
          ) : null}
        </svg>
        <button
          type="button"
          aria-haspopup="dialog"
          aria-label={stage.simple.recordsOf(brokerId, replica.logEndOffset)}
          onClick={open}
        />
      </div>
      {revealed === null ? null : (
        <p className="replica-details" style={{ top: tank.top + tank.height + 3 }}>
          {revealed.offsets ? (
            <span>{`${stage.logEnd(replica.logEndOffset)} · ${stage.highWatermark(replica.highWatermark)}`}</span>
          ) : null}
          {revealed.epochs ? <span>{stage.simple.leaderEpoch(replica.leaderEpoch)}</span> : null}
          {revealed.metadata ? <MetadataOffset broker={broker} /> : null}
          {revealed.disk ? (
            <span>
              {stage.simple.notFlushed(replica.logEndOffset - Math.max(replica.flushedOffset, replica.logStartOffset))}
            </span>
          ) : null}
        </p>
      )}
    </>
  );
}

function MetadataOffset({ broker }: { readonly broker: BrokerView }) {
  const { controlPlane } = useStrings();
  const offset = broker.registration?.metadataOffset ?? null;
  return offset === null ? null : <span>{`${controlPlane.metadataOffset} ${offset}`}</span>;
}

/** A small card has no room above the newest record, so there the countdown covers the oldest rows. */
function SessionCountdown({ broker, top }: { readonly broker: BrokerView; readonly top: number }) {
  const { simple } = useStrings().stage;
  const modeStrings = useModeStrings();
  const secondsLeft = useSessionSecondsLeft(broker);
  if (secondsLeft === null || broker.sessionExpiry === undefined) return null;
  const timeout = Math.ceil(broker.sessionExpiry.timeoutMs / 1000);
  return (
    <div className="countdown" role="timer" style={{ top }}>
      <b
        style={{ backgroundImage: `conic-gradient(var(--control) ${(360 * secondsLeft) / timeout}deg, var(--line) 0)` }}
      >
        <span>{simple.seconds(secondsLeft)}</span>
      </b>
      <p>
        {modeStrings.untilExpiry}
        <small>{simple.timeout(timeout)}</small>
      </p>
    </div>
  );
}
