import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost } from '../../../../app/store/selectors.ts';
import { isDown } from '../../../../projection/leading-replica.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Rect } from '../../../layout/geometry.ts';
import { machineAppearance } from '../../shared/appearance.ts';
import { useSessionSecondsLeft } from '../../shared/broker-chips.ts';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { isSessionHealthy } from '../../simple/session-status.ts';
import type { BrokerView } from '../../../../projection/view.ts';
import { MachineName } from '../parts/MachineName.tsx';
import { mostRelevant } from '../parts/most-relevant.ts';
import type { RaftForm } from './raft-frame.ts';

interface ObserversProps {
  readonly box: Rect;
  readonly form: RaftForm;
  readonly highWatermark: number | null;
  /** The end of the latest committed change. A broker that lacks only NoOpRecords does not count as behind. */
  readonly changeEnd: number;
}

/** Lists the brokers that are not controllers, each with how far it has replayed the metadata log. */
export const Observers = memo(function Observers({ box, form, highWatermark, changeEnd }: ObserversProps) {
  const strings = usePanelStrings().controllers.observers;
  const inner = form === 'medium' ? box.width - 112 : box.width - 16;
  const fitCount = Math.max(
    1,
    Math.floor(form === 'wide' ? (box.height - 80) / 58 : inner / (form === 'small' ? 72 : 104)),
  );
  const [count, ...hosts] = usePlayground(
    useShallow(({ view, uiState }) => {
      const brokers = view.brokers.filter(({ host }) => view.quorum.servers.every((server) => server.host !== host));
      const rankOf = (broker: BrokerView): number =>
        (uiState.subjects?.some(({ host }) => host === broker.host) === true ? 2 : 0) +
        (isSessionHealthy(view, broker) && broker.registration?.isStale !== true ? 0 : 1);
      return [brokers.length, ...mostRelevant(brokers, fitCount, rankOf).map(({ host }) => host)] as const;
    }),
  );
  const isMarked = usePlayground(({ uiState }) =>
    uiState.subjects?.some(({ kind, host }) => kind === 'observer' && host === undefined),
  );
  return (
    <section
      className="control-card observers"
      style={boxStyle(box)}
      aria-label={strings.title}
      data-subject={isMarked === true ? '' : undefined}
    >
      <header>
        <h3>
          {strings.title}
          {count > hosts.length ? <small>{strings.shown(hosts.length, count)}</small> : null}
        </h3>
        <p className="control-note">{count === 0 ? strings.none : strings.note}</p>
      </header>
      <div className="observer-list">
        {hosts.map((host) => (
          <ObserverOn key={host} {...{ host, highWatermark, changeEnd }} />
        ))}
      </div>
    </section>
  );
});

type ObserverProps = Pick<ObserversProps, 'highWatermark' | 'changeEnd'>;

function ObserverOn({ host, ...rest }: ObserverProps & { readonly host: string }) {
  const broker = usePlayground(({ view }) => brokerByHost(view, host));
  return broker === null ? null : <Observer broker={broker} {...rest} />;
}

function Observer({ broker, highWatermark, changeEnd }: ObserverProps & { readonly broker: BrokerView }) {
  const { stage, controlPlane, controllers } = usePanelStrings();
  const strings = controllers.observers;
  const { host, brokerId, registration } = broker;
  const appearance = usePlayground(({ view }) => machineAppearance(broker, view.quorum.servers, view.links));
  const secondsLeft = useSessionSecondsLeft(broker);
  const subject = useSubject({ kind: 'observer', host }, { kind: 'machine', host }, { kind: 'session', host });
  const isOwnSubject = usePlayground(({ uiState }) => uiState.subjects?.some((one) => one.host === host));
  const offset = registration?.metadataOffset ?? null;
  const isBehind = offset !== null && (registration?.isStale === true || offset + 1 < changeEnd);
  const behindCount = isBehind ? (highWatermark ?? 0) - 1 - offset : 0;
  const warnings = [
    behindCount > 0 ? controllers.marks.behind(behindCount) : null,
    secondsLeft !== null
      ? strings.fencedIn(secondsLeft)
      : registration?.state === 'fenced'
        ? controlPlane.registrations.fenced
        : null,
  ].filter((text) => text !== null);
  return (
    <div className="observer" data-observer={brokerId} data-subject={isOwnSubject === true ? subject : undefined}>
      <MachineName host={host} name={stage.broker(brokerId)} appearance={appearance} />
      <p>
        {offset === null ? (
          stage.processes[isDown(broker) ? broker.process : 'starting']
        ) : (
          <>
            {strings.atOffset} <b data-metadata-offset={offset}>{offset}</b>
          </>
        )}
      </p>
      <p className="observer-status">{warnings.join(' · ')}</p>
    </div>
  );
}
