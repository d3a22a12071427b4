import { memo, useRef } from 'react';
import { controllersLevelOf } from '../../../app/store/levels.ts';
import { brokerByHost, isFigure, isTaught } from '../../../app/store/selectors.ts';
import type { SessionView } from '../../../projection/focus/focus-view.ts';
import { hasQuorum, type EventView, type PartitionView } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useFrame, usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { bottomOf, clamp } from '../../layout/geometry.ts';
import type { SimpleCard, SimpleLayout } from '../../layout/simple-layout.ts';
import { boxStyle } from './box-style.ts';
import { isSessionHealthy, sessionStatusOf } from './session-status.ts';
import { ControlPlanePill } from './TopicLine.tsx';
import { memoize } from '../../../projection/memoize.ts';
import { openLevel } from '../shared/open-level.ts';
import { useSubject } from '../shared/use-subject.ts';

const SECOND_US = 1_000_000;
/** How long the strip names an election. */
const DECISION_US = 10 * SECOND_US;
const MIN_WIDTH_FOR_LONG_TEXT = 200;
const MIN_GAP_FOR_TEXT = 26;

/** Returns whether the strip is drawn. A lesson that has not introduced the control plane shows it once it acts. */
export function useHasStrip(partition: PartitionView | null): boolean {
  return usePlayground(
    (state) =>
      state.uiState.revealed?.controlPlane !== false ||
      (!isFigure(state) &&
        partition !== null &&
        partition.leader !== null &&
        (partition.leaderEpoch > 0 ||
          partition.isr.length < partition.replicas.length ||
          state.view.brokers.some((broker) => !isSessionHealthy(state.view, broker)))),
  );
}

/** Draws the control plane under the brokers: its latest decision, each broker's session, and the quorum's health. */
export const ControllerStrip = memo(function ControllerStrip({
  layout,
  partition,
  showsMetadata,
  showsState,
}: {
  readonly layout: SimpleLayout;
  readonly showsMetadata: boolean;
  /** Whether the controller's view of the partition is here, because the stage has no room for its card. */
  readonly showsState: boolean;
  readonly partition: PartitionView | null;
}) {
  const { strip, details } = useStrings().stage.simple;
  const mode = usePlayground(({ view }) => view.run.mode);
  const { store } = usePage().playground;
  const opensLevel = usePlayground((state) => !state.uiState.isBareEmbed && controllersLevelOf(state) !== undefined);
  const isUp = usePlayground(({ view }) => hasQuorum(view.quorum));
  const elected = usePlayground(({ view }) => {
    const election = lastElectionOf(view.events, partition?.key ?? '');
    const isRecent = election !== undefined && view.nowUs - election.atUs < DECISION_US;
    return isRecent && partition !== null && partition.leaderEpoch > 0 && (partition.leader ?? -1) >= 0
      ? partition.leader
      : null;
  });
  return (
    <section
      className={isUp ? 'controller-strip' : 'controller-strip bad'}
      style={boxStyle(layout.strip)}
      aria-label={strip.label}
    >
      <p className="strip-head" style={{ maxWidth: layout.form === 'narrow' ? undefined : layout.cards[0]?.x }}>
        {/* The level's tab is the keyboard's way there. */}
        <b
          role="presentation"
          data-opens-level={opensLevel ? '' : undefined}
          onClick={opensLevel ? (event) => openLevel(store, { level: 'controllers' }, event.currentTarget) : undefined}
        >
          {strip.names[mode]}
        </b>
        {showsState && partition !== null && partition.leader !== null ? (
          <>
            <span>{`ISR [${partition.isr.toSorted((a, b) => a - b).join(', ')}]`}</span>
            <span className={elected === null ? undefined : 'decision'}>
              {details.state(partition.leader, partition.leaderEpoch)}
            </span>
          </>
        ) : mode === 'zookeeper' && partition !== null && partition.leader !== null ? (
          <span className={elected === null ? undefined : 'decision'}>
            {strip.stored(
              partition.leader,
              partition.isr.toSorted((a, b) => a - b),
            )}
          </span>
        ) : elected === null ? null : (
          <span className="decision">{strip.elected(elected)}</span>
        )}
      </p>
      {layout.cards.map((card) => (
        <Session key={card.host} card={card} layout={layout} showsMetadata={showsMetadata} />
      ))}
      <ControlPlanePill />
    </section>
  );
});

const lastElectionOf = memoize((events: readonly EventView[], key: string) =>
  events.findLast(({ event }) => event.type === 'LeaderElected' && `${event.topic}-${event.partition}` === key),
);

function Session({
  card,
  layout,
  showsMetadata,
}: {
  readonly card: SimpleCard;
  readonly layout: SimpleLayout;
  readonly showsMetadata: boolean;
}) {
  const { stage } = useStrings();
  const mode = usePlayground(({ view }) => view.run.mode);
  const brokerId = usePlayground(({ view }) => brokerByHost(view, card.host)?.brokerId);
  const status = usePlayground(({ view }) => {
    const broker = brokerByHost(view, card.host);
    return broker === null ? null : sessionStatusOf(view, broker);
  });
  const controller = usePlayground(({ view }) => {
    const broker = brokerByHost(view, card.host);
    if (broker?.isController !== true) return null;
    return view.metadata.controller === broker.brokerId || !view.metadata.known ? 'current' : 'stale';
  });
  const session = usePlayground(
    ({ view, focus }) =>
      brokerByHost(view, card.host)?.sessionExpiry ?? focus?.sessions.find((row) => row.brokerId === brokerId),
  );
  const secondsLeft = usePlayground(({ view }) =>
    status !== 'silent' || session === undefined
      ? null
      : Math.max(0, Math.ceil((session.atUs - view.nowUs) / SECOND_US)),
  );
  // The texts of ZooKeeper mode say the same without the word "fenced".
  const wording = usePlayground((state) => (isTaught(state, 'brokerFencing') ? mode : 'zookeeper'));
  const subject = useSubject({ kind: 'session', host: card.host });
  if (status === null || brokerId === undefined) return null;
  const { strip } = stage.simple;
  const isNarrow = layout.form === 'narrow';
  const texts = card.session.width < MIN_WIDTH_FOR_LONG_TEXT ? strip.short : strip.long;
  const isTrouble = status === 'silent' || status === 'expired';
  return (
    <p
      className={`strip-session ${status} ${mode}`}
      style={boxStyle(card.session, layout.strip)}
      data-session={card.host}
      data-subject={subject}
    >
      <span className={isNarrow ? 'broker-name' : 'sr-only'}>{stage.broker(brokerId)}</span>
      <SessionRing session={status === 'healthy' || status === 'silent' ? session : undefined} />
      {secondsLeft === null ? (
        <span className="session-text">
          {status === 'healthy' || status === 'silent' || status === 'starting'
            ? strip[status]
            : texts[status][wording]}
        </span>
      ) : (
        <span role="timer">{texts.expiresIn(secondsLeft)}</span>
      )}
      {showsMetadata ? <MetadataOffset host={card.host} /> : null}
      {controller === null || isTrouble ? null : (
        <span
          className={`controller-tag ${controller}`}
          style={isNarrow ? undefined : { top: bottomOf(card) - layout.strip.y - 5 }}
        >
          <Icon name="hexagon" size={11} />
          <span>{stage.chips.controller}</span>
        </span>
      )}
      {secondsLeft !== null && !isNarrow && card.width > 140 && layout.strip.y - bottomOf(card) >= MIN_GAP_FOR_TEXT ? (
        <span
          className="no-heartbeats"
          style={{ left: card.width / 4 + 12, top: (bottomOf(card) - layout.strip.y) * 0.42 - 9 }}
        >
          {strip.silent}
        </span>
      ) : null}
    </p>
  );
}

/** Shows how far a KRaft broker has replayed the metadata log. */
function MetadataOffset({ host }: { readonly host: string }) {
  const { controlPlane } = useStrings();
  const offset = usePlayground(({ view }) => brokerByHost(view, host)?.registration?.metadataOffset ?? null);
  const isStale = usePlayground(({ view }) => brokerByHost(view, host)?.registration?.isStale === true);
  return offset === null ? null : (
    <span className={isStale ? 'metadata-offset stale' : 'metadata-offset'}>
      {controlPlane.metadataOffset} <b>{offset}</b>
    </span>
  );
}

/** The ring empties in this many steps, so that it is not repainted in every frame. */
const RING_STEPS = 48;

/** Shows how much of a session is left. Each heartbeat that arrives fills the ring again. */
export function SessionRing({ session }: { readonly session: Omit<SessionView, 'brokerId'> | undefined }) {
  const arc = useRef<SVGCircleElement>(null);
  const shown = useRef<number | null>(null);
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  useFrame((nowUs) => {
    const leftUs = session === undefined ? 0 : session.atUs - nowUs;
    const roundedUs = isStill ? Math.ceil(leftUs / SECOND_US) * SECOND_US : leftUs;
    const steps = Math.ceil(clamp(roundedUs / 1000 / (session?.timeoutMs ?? 1), 0, 1) * RING_STEPS);
    if (steps !== shown.current) arc.current?.setAttribute('stroke-dasharray', `${steps} ${RING_STEPS}`);
    shown.current = steps;
  });
  return (
    <svg className="broker-ring" width={20} height={20} aria-hidden="true">
      <circle cx={10} cy={10} r={8} />
      <circle ref={arc} cx={10} cy={10} r={8} pathLength={RING_STEPS} transform="rotate(-90 10 10)" />
    </svg>
  );
}
