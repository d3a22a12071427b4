import { memo } from 'react';
import { brokerById } from '../../../../projection/lookup.ts';
import type { BrokerSessionView } from '../../../../projection/quorum/ensemble-view.ts';
import { sessionStateOf } from '../../../../projection/quorum/session-state.ts';
import { hasQuorum, type BrokerView, type View } from '../../../../projection/view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { machineAppearance } from '../../shared/appearance.ts';
import { ProcessButton } from '../../shared/CardParts.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { SessionRing } from '../../simple/ControllerStrip.tsx';
import { MachineName } from '../parts/MachineName.tsx';
import type { EnsembleFrame } from './ensemble-frame.ts';
import { SESSION_X } from './ensemble-routes.ts';

interface BrokerColumnProps {
  readonly column: EnsembleFrame['columns'][number];
  readonly session: BrokerSessionView;
  readonly isKnown: boolean;
  /** Whether its znode was deleted in this story. */
  readonly isDeleted: boolean;
  /** The broker that is the controller and knows it. */
  readonly ownerId: number | null;
}

const SECOND_US = 1_000_000;
const MIN_WIDTH_FOR_PATH = 126;
const MIN_WIDTH_FOR_ICONS = 160;

/** Draws a broker, its session and the znode that lasts as long as that session. */
export const BrokerColumn = memo(function BrokerColumn(props: BrokerColumnProps) {
  const { column, session, isKnown, isDeleted, ownerId } = props;
  const { stage, controllers } = usePanelStrings();
  const { brokerId, expiry, knownEpoch } = session;
  const select =
    <T,>(read: (view: View, broker: BrokerView) => T, otherwise: T) =>
    ({ view }: { readonly view: View }): T => {
      const broker = brokerById(view, brokerId);
      return broker === undefined ? otherwise : read(view, broker);
    };
  const host = usePlayground(select<string>((_, broker) => broker.host, ''));
  const process = usePlayground(select((_, broker) => broker.process, 'off'));
  const actsAsController = usePlayground(select((_, broker) => broker.isController, false));
  const appearance = usePlayground(({ view }) => machineAppearance({ host, process }, view.quorum.servers, view.links));
  const hasZnode = usePlayground(({ view }) => view.metadata.liveBrokers.includes(brokerId));
  const status = usePlayground(
    select((view, broker) => {
      const own = sessionStateOf(view, broker, session);
      return hasQuorum(view.quorum) || (own !== 'healthy' && own !== 'silent' && isKnown) ? own : 'frozen';
    }, 'none'),
  );
  const secondsLeft = usePlayground(({ view }) =>
    status === 'silent' && expiry !== null ? Math.max(0, Math.ceil((expiry.atUs - view.nowUs) / SECOND_US)) : null,
  );
  const path = `/brokers/ids/${brokerId}`;
  const subjects = {
    znode: useSubject({ kind: 'znode', name: path }),
    session: useSubject({ kind: 'session', host }),
    card: useSubject({ kind: 'machine', host }),
  };
  const name = stage.broker(brokerId);
  const { znodes, brokers } = controllers;
  const look = !isKnown ? 'unknown' : hasZnode ? 'ephemeral' : isDeleted ? 'deleted' : 'absent';
  const { znode, card } = column;
  const isNarrow = card.width < MIN_WIDTH_FOR_ICONS;
  const role = !actsAsController ? null : ownerId === brokerId ? 'controller' : 'stale';
  return (
    <>
      <section
        className={`znode child ${look}`}
        style={boxStyle(znode)}
        aria-label={path}
        data-znode={path}
        data-subject={subjects.znode}
      >
        <b className="mono path">{znode.width < MIN_WIDTH_FOR_PATH ? `ids/${brokerId}` : path}</b>
        <p className={look === 'ephemeral' ? 'znode-kind' : 'znode-state'}>{znodes[look]}</p>
        {look === 'ephemeral' ? <p className="znode-kind owner">{znodes.owner(brokerId)}</p> : null}
      </section>
      <p
        className={`zookeeper-session ${status}`}
        style={{ left: card.x + SESSION_X - 10, top: card.y - 28, maxWidth: card.width - 4 }}
        data-session={host}
        data-subject={subjects.session}
      >
        <SessionRing session={(status === 'healthy' || status === 'silent' ? expiry : null) ?? undefined} />
        {secondsLeft === null ? (
          <span>{brokers.sessions[isNarrow ? 'short' : 'long'][status]}</span>
        ) : (
          <b role="timer">{(isNarrow ? controllers.status.seconds : brokers.expiresIn)(secondsLeft)}</b>
        )}
      </p>
      <section
        className={`control-card zookeeper-broker ${appearance}${role === 'controller' ? ' in-charge' : ''}${isNarrow ? ' narrow-card' : ''}`}
        style={boxStyle(card)}
        aria-label={name}
        data-broker={brokerId}
        data-subject={subjects.card}
      >
        <MachineName host={host} name={name} appearance={appearance} />
        <ProcessButton machine={{ host, process }} name={name} ends="kill" />
        {role === null ? null : (
          <span className={role === 'stale' ? 'role-chip stale' : 'role-chip active'}>{brokers.roles[role]}</span>
        )}
        {knownEpoch === null || role === 'controller' || (isNarrow && role !== null) ? null : (
          <p className="control-note" title={brokers.epochHint}>
            {(isNarrow ? controllers.status.epoch : brokers.knownEpoch)(knownEpoch)}
          </p>
        )}
      </section>
    </>
  );
});
