import { useEffect, useRef } from 'react';
import {
  PARTITION_TRANSITIONS,
  REPLICA_TRANSITIONS,
  type ChannelView,
  type ControllerView,
} from '../../../projection/controller/controller-view.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useTallest } from '../../interactions/use-tallest.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { StateChart } from './StateChart.tsx';
import { showPanel } from '../../../app/store/panels.ts';

/** Shows the current event and queues of a broker's controller, or of the elected one, and subscribes only while it is mounted. */
export function ControllerPanel({ host }: { readonly host: string | null }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const focus = usePlayground(focusKey);
  const controllers = usePlayground((state) => state.controllers);
  useEffect(() => playground.watchControllers({ focus }), [playground, focus]);
  if (controllers === null) return <p className="empty">{strings.controller.reading}</p>;
  const shown =
    controllers.find((one) => one.host === host) ?? controllers.find((one) => one.isElected) ?? controllers[0];
  if (shown === undefined) return <p className="empty">{strings.controller.none}</p>;
  return (
    <div className="stack controller">
      {controllers.length < 2 ? null : (
        <p className="sec subject-links" data-control={strings.controller.pick}>
          {controllers.map((one) => (
            <button
              key={one.host}
              type="button"
              className="link"
              onClick={() => showPanel(playground.store, 'controller', { kind: 'machine', host: one.host })}
            >
              {strings.stage.broker(one.brokerId)}
            </button>
          ))}
        </p>
      )}
      <section className="sec">
        <h3 className="f15">
          <Icon name="hexagon" size={16} />
          {strings.stage.broker(shown.brokerId)}
          <small>{`${strings.controller.epoch} ${shown.epoch}`}</small>
          <WhyButton question={{ kind: 'controller' }} about={strings.why.controller} />
        </h3>
        <p className={shown.isElected ? 'dim' : 'controller-zombie'}>
          {shown.isElected ? strings.controller.elected : strings.controller.zombie}
        </p>
      </section>
      <Now controller={shown} />
      <Queue controller={shown} />
      <Channels channels={shown.channels} />
      <section className="sec">
        <h3>
          {strings.controller.partitionStates}
          {shown.focus === null ? null : <small>{strings.controller.focusHas(shown.focus.key)}</small>}
        </h3>
        <StateChart
          chart={PARTITION_TRANSITIONS}
          counts={shown.partitionCounts}
          ringed={shown.focus === null ? {} : { [shown.focus.partition]: '' }}
        />
      </section>
      <section className="sec">
        <h3>{strings.controller.replicaStates}</h3>
        <StateChart chart={REPLICA_TRANSITIONS} counts={shown.replicaCounts} ringed={ringedReplicas(shown)} />
      </section>
    </div>
  );
}

/** Returns the brokers whose replica of the focused partition is in each state. */
function ringedReplicas({ focus }: ControllerView): Readonly<Record<string, string>> {
  const ringed: Record<string, string> = {};
  for (const { brokerId, state } of focus?.replicas ?? [])
    ringed[state] = ringed[state] === undefined ? String(brokerId) : `${ringed[state]} ${brokerId}`;
  return ringed;
}

function Now({ controller: { current } }: { readonly controller: ControllerView }) {
  const strings = usePanelStrings();
  const section = useRef<HTMLElement>(null);
  useTallest(section);
  return (
    <section ref={section} className="sec controller-now">
      <h3>{strings.controller.now}</h3>
      {current === null ? (
        <p className="dim">{strings.controller.idle}</p>
      ) : (
        // Remount for each step to avoid layout shift.
        <div
          key={[
            current.type,
            current.about,
            current.stepCount,
            current.awaits?.operation,
            current.awaits?.isConnected,
          ].join()}
        >
          <p>
            <b className="mono">{current.type}</b> {current.about}
          </p>
          <p className="dim">{strings.controller.events[current.type]}</p>
          {current.awaits === null ? null : (
            <div className="controller-awaits">
              <Icon name="clock" size={13} />
              <div>
                <p>{strings.controller.waitsFor}</p>
                <p className="mono">{current.awaits.operation}</p>
                <p className="dim">
                  {current.awaits.isConnected
                    ? strings.controller.answered(current.awaits.responseCount, current.awaits.requestCount)
                    : strings.controller.noConnection}
                </p>
              </div>
            </div>
          )}
          {current.steps.length === 0 ? null : (
            <ol className="controller-steps" aria-label={strings.controller.stepsLeft}>
              {current.steps.map((step, i) => (
                <li key={i}>{step}</li>
              ))}
              {current.stepCount > current.steps.length ? (
                <li>{strings.controller.moreSteps(current.stepCount - current.steps.length)}</li>
              ) : null}
            </ol>
          )}
        </div>
      )}
    </section>
  );
}

function Queue({ controller: { queue, queuedCount } }: { readonly controller: ControllerView }) {
  const strings = usePanelStrings();
  const section = useRef<HTMLElement>(null);
  useTallest(section);
  return (
    <section ref={section} className="sec">
      <h3>
        {strings.controller.queue}
        <small key={queuedCount}>{queuedCount}</small>
      </h3>
      <p className="note first">{strings.controller.queueNote}</p>
      {queue.length === 0 ? (
        <p className="dim">{strings.controller.queueEmpty}</p>
      ) : (
        <ol key={queue.map(({ type, about }) => type + about).join()} className="controller-queue">
          {queue.map((event, i) => (
            <li key={i} title={strings.controller.events[event.type]}>
              <b className="mono">{event.type}</b> {event.about}
            </li>
          ))}
          {queuedCount > queue.length ? (
            <li className="dim">{strings.controller.moreSteps(queuedCount - queue.length)}</li>
          ) : null}
        </ol>
      )}
    </section>
  );
}

function Channels({ channels }: { readonly channels: readonly ChannelView[] }) {
  const strings = usePanelStrings();
  return (
    <section className="sec">
      <h3>{strings.controller.channels}</h3>
      <p className="note first">{strings.controller.channelNote}</p>
      <dl className="stack controller-channels">
        {channels.map(({ brokerId, sending, waiting, waitingCount }) => {
          const head = sending ?? waiting[0] ?? null;
          const behind = sending === null ? Math.max(0, waitingCount - 1) : waitingCount;
          const text =
            head === null ? strings.controller.nothingSent : strings.controller.request(head.api, head.partitionCount);
          return (
            <div key={brokerId}>
              <dt>{strings.stage.broker(brokerId)}</dt>
              <dd key={text} className={head === null ? 'dim' : undefined}>
                {text}
                {behind === 0 ? null : <span className="dim"> {strings.controller.thenRequests(behind)}</span>}
              </dd>
            </div>
          );
        })}
      </dl>
    </section>
  );
}
