import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { SimpleCard } from '../../layout/simple-layout.ts';
import type { PartitionView, BrokerView, ReplicaView, View } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { brokerByHost, isFigure, isTaught } from '../../../app/store/selectors.ts';
import { appearanceOfHost, brokerAppearanceInCluster, type BrokerAppearance } from '../shared/appearance.ts';
import { useBrokerFault, useSessionSecondsLeft } from '../shared/broker-chips.ts';
import { LessonMarks, MachineButton, ProcessButton } from '../shared/CardParts.tsx';
import { Icon } from '../../components/Icon.tsx';
import { roleChipOf } from './replica-role.ts';
import { replicaOn } from '../../../projection/lookup.ts';

import { boxStyle } from './box-style.ts';
import { BrokerTank } from './BrokerTank.tsx';
import { ReplicaDetails } from './ReplicaDetails.tsx';
import { WaitingPlaces } from './WaitingPlaces.tsx';
import type { ReplicaScene } from './use-replica-scene.ts';
import { IsrCountdown, isrDeadlineOf } from './IsrCountdown.tsx';
import { shownStatusOf } from './shown-status.ts';
import { useHasOnlyTaughtTerms } from '../../glossary/use-has-only-taught-terms.ts';
import { useSubject } from '../shared/use-subject.ts';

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
  const { layout, details } = scene;
  const isInElr = details.elr && partition?.elr?.includes(broker.brokerId) === true;
  const fenced = broker.registration?.state === 'fenced' ? controlPlane.registrations.fenced : undefined;
  const problem = useBrokerFault(broker, appearance) ?? fenced;
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const secondsLeft = useSessionSecondsLeft(broker);
  // A narrow stage can have the controller strip out of view, and a small one has none, so the card repeats its countdown.
  const status =
    (layout.form === 'narrow' || layout.form === 'small') && secondsLeft !== null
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
        {hasLog ? (
          <ReplicaDetails broker={broker} replica={replica} details={details} isWide={layout.footer === 'full'} />
        ) : null}
        <header>
          <h2>
            {appearance === 'live' ? <i className="dot" /> : <Icon name={STATE_ICONS[appearance]} size={13} />}
            <MachineButton host={card.host} name={name} />
          </h2>
          <ProcessButton machine={broker} name={name} ends="kill" />
        </header>
        {hasLog ? (
          <ReplicaTexts
            partition={partition}
            broker={broker}
            replica={replica}
            fault={fault}
            showsEpoch={details.epochs}
            isWide={layout.footer === 'full'}
          />
        ) : (
          <p className="role">{fault ?? stage.simple[partition === null ? 'noPartition' : 'noReplica']}</p>
        )}
      </div>
      {hasLog ? (
        <BrokerTank
          card={card}
          layout={layout}
          partition={partition}
          broker={broker}
          replica={replica}
          details={details}
        />
      ) : null}
      {hasLog && card.isLeader && layout.form !== 'narrow' ? (
        <WaitingPlaces scene={scene} card={card} partition={partition} broker={broker} />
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
  readonly showsEpoch: boolean;
  readonly isWide: boolean;
}

function ReplicaTexts({ partition, broker, replica, fault, showsEpoch, isWide }: ReplicaProps) {
  const { stage } = useStrings();
  const status = usePlayground(useShallow((state) => shownStatusOf(state, partition, broker)));
  const timer = usePlayground((state) =>
    isTaught(state, 'isr') ? (isrDeadlineOf(state, partition.key, broker.brokerId)?.timer ?? null) : null,
  );
  const role = roleChipOf(status);
  const subject = useSubject({ kind: 'leader', key: partition.key });
  const isLeaderOrNone = partition.leader === broker.brokerId || partition.leader === -1;
  const { simple } = stage;
  const activity =
    replica.divergedFrom === null
      ? showsEpoch && status.activity === 'takesWrites'
        ? simple.leaderEpoch(replica.leaderEpoch)
        : simple.statuses[status.activity]
      : simple.statuses.diverged(replica.divergedFrom);
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  // The lessons teach "in sync" before the ISR, but a figure hides both.
  const hidesSync = usePlayground((state) => isFigure(state) && !isTaught(state, 'isr'));
  const isHidden =
    (hidesSync && status.activity === 'inSync' && replica.divergedFrom === null) || !hasOnlyTaughtTerms(activity);
  return (
    <p className="role">
      <span className={`role-chip ${role.style}`} data-subject={isLeaderOrNone ? subject : undefined}>
        <Icon name={role.icon} size={12} />
        {simple.roles[role.name]}
      </span>
      {timer === null ? (
        <span>{fault ?? (isHidden ? '' : activity)}</span>
      ) : (
        <IsrCountdown timer={timer} length={isWide ? 'long' : 'short'} />
      )}
    </p>
  );
}
