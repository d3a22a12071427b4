import { memo } from 'react';
import { controllersLevelOf } from '../../../app/store/levels.ts';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost, linkBetween } from '../../../app/store/selectors.ts';
import { latestDecisionOf } from '../../../projection/grid/latest-decision.ts';
import { reachesQuorum } from '../../../projection/diagnosis/reachability.ts';
import { hasQuorum, type View } from '../../../projection/view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { boxStyle } from '../simple/box-style.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { SessionRing } from '../simple/ControllerStrip.tsx';
import { ControlPlanePill } from '../simple/TopicLine.tsx';
import { FaultBadge } from './Faults.tsx';
import type { GridColumn, GridFrame } from './grid-frame.ts';
import { sessionX } from './grid-routes.ts';
import { networkFaults } from './grid-selectors.ts';
import { LinkLine } from './LinkLine.tsx';
import { contextMenuOf, openSubject } from './open-menu.ts';
import { sessionOf, useSession, wordingOf } from './use-session.ts';
import { shownTopicNames } from '../../../app/store/cluster-rows.ts';

const MIN_SHARED_WIDTH = 130;

interface StripProps {
  readonly frame: GridFrame;
  readonly columns: readonly GridColumn[];
}

/** Draws the control plane under the columns: its latest decision, each broker's session, and the quorum's health. */
export const ClusterStrip = memo(function ClusterStrip({ frame, columns }: StripProps) {
  const { store } = usePage().playground;
  const { cluster: strings, stage } = usePanelStrings();
  const mode = usePlayground(({ view }) => view.run.mode);
  const isUp = usePlayground(({ view }) => hasQuorum(view.quorum));
  const decision = usePlayground((state) => {
    const latest = latestDecisionOf(state.view, shownTopicNames(state));
    return latest === null ? null : strings.decisions[latest.kind](latest.count);
  });
  const { betweenServers, sessions } = usePlayground(networkFaults);
  // A broker that is cut off only from a standby keeps its session, so its line is not crossed.
  const crossed = usePlayground(
    useShallow(({ view }) =>
      columns.flatMap(({ host }) => (view.links.length > 0 && isSessionLinkFaulty(view, host) ? [host] : [])),
    ),
  );
  const unseen = sessions.filter(({ a, b }) => !crossed.includes(a) && !crossed.includes(b));
  const expired = usePlayground(
    useShallow((state) => columns.filter((column) => sessionOf(state, column).status === 'expired')),
  );
  const wording = usePlayground((state) => wordingOf(state));
  const [first, last] = [expired[0], expired.at(-1)];
  // Narrow columns have no room for a text each, so neighbours whose sessions have expired share one.
  const span =
    first !== undefined &&
    last !== undefined &&
    frame.heads !== 'full' &&
    last.index - first.index === expired.length - 1
      ? { left: first.x, width: last.x + last.width - first.x }
      : null;
  const sharesText = span !== null && span.width >= MIN_SHARED_WIDTH;
  const headWidth = frame.columnsX - frame.strip.x;
  const statusWidth = rightOf(frame.strip) - frame.statusX;
  return (
    <>
      <section
        className={`cluster-strip${isUp ? '' : ' bad'}${statusWidth < 230 ? ' short' : ''}`}
        style={boxStyle(frame.strip)}
        aria-label={stage.simple.strip.label}
        {...contextMenuOf(store, { kind: 'quorum' })}
      >
        <button
          type="button"
          className="strip-name"
          onClick={(event) =>
            openSubject(store, { kind: 'quorum' }, event.currentTarget, controllersLevelOf(store.getState()))
          }
        >
          {stage.simple.strip.names[mode]}
          <Icon name="chevronRight" size={10} />
          {frame.form === 'phone' ? (
            <LessonMarks
              isAt={(target) =>
                target.kind === 'zookeeper' ||
                (target.kind === 'machine' &&
                  store.getState().view.quorum.servers.some(({ host }) => host === target.host))
              }
            />
          ) : null}
        </button>
        {decision === null || headWidth < 190 ? null : <b className="strip-decision">{decision}</b>}
        <span className="strip-end">{frame.form === 'phone' ? null : <ControlPlanePill />}</span>
      </section>
      <FaultBadge
        links={[...betweenServers, ...unseen]}
        style={{
          left: frame.form === 'phone' ? frame.strip.x + 56 : rightOf(frame.strip) - 60,
          top: frame.strip.y - 4,
        }}
      />
      {columns.map((column) => (
        <Session
          key={column.host}
          frame={frame}
          column={column}
          isCrossed={crossed.includes(column.host)}
          hasRing={!sharesText || !expired.includes(column)}
        />
      ))}
      {sharesText ? (
        <p
          className="column-session expired shared"
          style={{ ...span, top: frame.strip.y, height: frame.strip.height }}
        >
          {strings.expired[wording](expired.length)}
        </p>
      ) : null}
    </>
  );
});

function isSessionLinkFaulty(view: View, host: string): boolean {
  const broker = brokerByHost(view, host);
  const isSlow = view.quorum.servers.some(
    (server) => server.role === 'leading' && linkBetween(view, host, server.host)?.slow === true,
  );
  return broker !== null && (isSlow || !reachesQuorum(view, broker));
}

interface SessionProps {
  readonly frame: GridFrame;
  readonly column: GridColumn;
  readonly isCrossed: boolean;
  readonly hasRing: boolean;
}

function Session({ frame, column, isCrossed, hasRing }: SessionProps) {
  const { stage } = usePanelStrings();
  const { host } = column;
  const { status, session, secondsLeft, controller, peer, text } = useSession(column);
  const faults = usePlayground(networkFaults).sessions.filter(({ a, b }) => a === host || b === host);
  const [x, top] = [sessionX(frame, column), bottomOf(frame.grid)];
  const hasText = frame.heads === 'full';
  return (
    <>
      <svg className="grid-wires">
        <LinkLine
          ends={[host, peer]}
          className={status === 'healthy' ? 'control' : 'dead'}
          path={[
            { x, y: top },
            { x, y: frame.strip.y },
          ]}
        />
      </svg>
      {isCrossed ? (
        <FaultBadge links={faults} hasText={false} style={{ left: x, top: (top + frame.strip.y) / 2 }} />
      ) : null}
      <p
        className={hasRing ? `column-session ${status}` : 'sr-only'}
        style={{
          left: x - 10,
          top: frame.strip.y,
          height: frame.strip.height,
          maxWidth: hasText ? column.width : undefined,
        }}
        title={`${stage.broker(column.brokerId)}: ${text}`}
        data-session={host}
      >
        <span className="sr-only">{stage.broker(column.brokerId)}</span>
        <SessionRing session={session} />
        <span className={hasText ? undefined : 'sr-only'} role={secondsLeft === null ? undefined : 'timer'}>
          {text}
        </span>
        {hasText || secondsLeft === null ? null : <span aria-hidden="true">{secondsLeft}</span>}
      </p>
      {controller === null || status === 'expired' ? null : (
        <span
          className={`column-controller ${controller}`}
          style={{ left: column.x + column.width - (hasText ? 6 : 0), top }}
          title={stage.chips.controller}
        >
          <Icon name="hexagon" size={11} />
          <span className={hasText && column.width > 110 ? undefined : 'sr-only'}>{stage.chips.controller}</span>
        </span>
      )}
    </>
  );
}
