import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { SimpleCard } from '../../layout/simple-layout.ts';
import type { PartitionView, BrokerView, ReplicaView, View } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { brokerByHost, isDefaultCluster } from '../../../app/store/selectors.ts';
import { appearanceOfHost, brokerAppearanceInCluster, type BrokerAppearance } from '../shared/appearance.ts';
import { useFaultChips, useSessionSecondsLeft } from '../shared/broker-chips.ts';
import { LessonMarks, MachineButton, ProcessButton } from './CardParts.tsx';
import { Icon } from '../../components/Icon.tsx';
import { roleChipOf } from './replica-role.ts';
import { replicaStatusOf } from '../../../projection/diagnosis/replica-status.ts';
import { replicaOn } from '../../../projection/lookup.ts';

import { boxStyle } from './box-style.ts';
import { BrokerTank } from './BrokerTank.tsx';
import { LeaderSeats } from './LeaderSeats.tsx';
import type { ReplicaScene } from './use-replica-scene.ts';
import { shownIsrOf } from './shown-leadership.ts';
import { useHasOnlyTaughtTerms } from '../../glossary/use-has-only-taught-terms.ts';

interface CardProps {
  readonly card: SimpleCard;
  readonly scene: ReplicaScene;
  readonly partition: PartitionView | null;
}

/** Draws a broker with its replica of the partition in focus. */
export const SimpleBrokerCard = memo(function SimpleBrokerCard(props: CardProps) {
  const broker = usePlayground((state) => brokerByHost(state.view, props.card.host));
  const appearance = usePlayground((state) => appearanceFor(state.view, props.card.host, props.partition?.key ?? ''));
  return broker === null || appearance === null ? null : <Card {...props} broker={broker} appearance={appearance} />;
});

/** A broker is drawn as a zombie only if it still acts as the leader of this partition, not of another one. */
function appearanceFor(view: View, host: string, key: string): BrokerAppearance | null {
  const [appearance, broker] = [appearanceOfHost(view, host), brokerByHost(view, host)];
  return appearance === 'zombie' && broker !== null && replicaOn(broker, key)?.role !== 'leader'
    ? brokerAppearanceInCluster({ ...broker, replicas: [] }, view)
    : appearance;
}

function Card({
  card,
  scene,
  partition,
  broker,
  appearance,
}: CardProps & { readonly broker: BrokerView; readonly appearance: BrokerAppearance }) {
  const { stage, controlPlane } = useStrings();
  const { layout } = scene;
  const revealed = usePlayground((state) => state.uiState.revealed);
  // The untouched first screen has few controls.
  const hasMenu = usePlayground((state) => !isDefaultCluster(state) || state.time.userCommands.length > 0);
  const isInElr = revealed?.elr === true && partition?.elr?.includes(broker.brokerId) === true;
  const fenced = broker.registration?.state === 'fenced' ? controlPlane.registrations.fenced : undefined;
  const problem = useFaultChips(broker, appearance)[0]?.text ?? fenced;
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const secondsLeft = useSessionSecondsLeft(broker);
  // On a narrow stage the controller strip can be out of view, so the card repeats its countdown.
  const status =
    layout.form === 'narrow' && secondsLeft !== null
      ? stage.simple.strip.long.expiresIn(secondsLeft)
      : hasOnlyTaughtTerms(problem ?? '')
        ? problem
        : undefined;
  const fault = isInElr
    ? [appearance === 'dead' ? stage.processes[broker.process] : status, controlPlane.inElr].filter(Boolean).join(' · ')
    : status;
  const name = stage.broker(broker.brokerId);
  const replica = card.hasReplica ? broker.replicas.find(({ key }) => key === partition?.key) : undefined;
  const footer = card.hasReplica ? layout.footer : 'stacked no-replica';
  const hasLog = replica !== undefined && partition !== null;
  return (
    <section
      className={`simple-card simple-broker ${appearance} ${footer}`}
      style={boxStyle(card)}
      aria-label={name}
      data-host={card.host}
    >
      <LessonMarks
        isAt={(target) =>
          'host' in target && target.host === card.host && (target.kind === 'machine' || target.key === partition?.key)
        }
      />
      <div className="broker-foot" style={boxStyle(card.footer, card)}>
        <header>
          <h2>
            {appearance === 'live' ? <i className="dot" /> : <Icon name={STATE_ICONS[appearance]} size={13} />}
            {hasMenu ? <MachineButton host={card.host} name={name} /> : name}
          </h2>
          <ProcessButton machine={broker} name={name} ends="kill" />
        </header>
        {hasLog ? (
          <ReplicaTexts partition={partition} broker={broker} replica={replica} fault={fault} />
        ) : (
          <p className="role">{fault ?? stage.simple[partition === null ? 'noPartition' : 'noReplica']}</p>
        )}
      </div>
      {hasLog ? (
        <BrokerTank card={card} layout={layout} partition={partition} broker={broker} replica={replica} />
      ) : null}
      {hasLog && card.isLeader && layout.form !== 'narrow' ? (
        <LeaderSeats scene={scene} card={card} partition={partition} broker={broker} />
      ) : null}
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

interface ReplicaProps {
  readonly partition: PartitionView;
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
  /** What is wrong with the broker. It takes the place of the replica's status. */
  readonly fault: string | undefined;
}

function ReplicaTexts({ partition, broker, replica, fault }: ReplicaProps) {
  const { stage } = useStrings();
  const revealed = usePlayground((state) => state.uiState.revealed);
  const status = usePlayground(useShallow(({ view }) => replicaStatusOf(partition, view, broker)));
  // The controller has added it, but the outline waits until the leader learns of that.
  const isJoining = usePlayground(
    ({ view }) => status.activity === 'inSync' && !shownIsrOf(view, partition).includes(broker.brokerId),
  );
  const role = roleChipOf(isJoining ? { ...status, role: 'idleFollower' } : status);
  const { simple } = stage;
  const activity =
    replica.divergedFrom === null
      ? simple.statuses[isJoining ? 'joiningIsr' : status.activity]
      : simple.statuses.diverged(replica.divergedFrom);
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const hasOwnWatermark = replica.role !== 'leader' || replica.committedOffset !== undefined;
  return (
    <>
      <p className="role">
        <span className={`role-chip ${role.style}`}>
          <Icon name={role.icon} size={12} />
          {simple.roles[role.name]}
        </span>
        <span>{fault ?? (hasOnlyTaughtTerms(activity) ? activity : '')}</span>
      </p>
      {revealed === null ? null : (
        <p className="replica-details">
          {revealed.offsets ? (
            <span>
              {`${stage.logEnd(replica.logEndOffset)} · `}
              {hasOwnWatermark ? (
                <b className="own">{simple.ownWatermark(replica.highWatermark)}</b>
              ) : (
                stage.highWatermark(replica.highWatermark)
              )}
            </span>
          ) : null}
          {revealed.epochs ? <span>{simple.leaderEpoch(replica.leaderEpoch)}</span> : null}
          {revealed.metadata ? <MetadataOffset broker={broker} /> : null}
          {revealed.disk ? (
            <span>
              {simple.notFlushed(replica.logEndOffset - Math.max(replica.flushedOffset, replica.logStartOffset))}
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
