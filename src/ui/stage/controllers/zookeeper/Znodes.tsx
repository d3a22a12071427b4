import { memo } from 'react';
import { brokerById } from '../../../../projection/lookup.ts';
import { focusPartition } from '../../../../app/store/selectors.ts';
import { isDown } from '../../../../projection/leading-replica.ts';
import type { WatchedPath, WatchesView } from '../../../../projection/quorum/ensemble-view.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Rect } from '../../../layout/geometry.ts';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';

interface ZnodeProps {
  readonly box: Rect;
  /** This is false while no server runs, so that the znodes cannot be read. */
  readonly isKnown: boolean;
}

interface WatchedZnodeProps extends ZnodeProps {
  readonly watches: WatchesView;
}

/** Draws `/brokers/ids`. Each broker's column draws its child. */
export const BrokerIdsZnode = memo(function BrokerIdsZnode({
  box,
  watches,
  isKnown,
  hiddenCount,
}: WatchedZnodeProps & { readonly hiddenCount: number }) {
  const strings = usePanelStrings().controllers.znodes;
  const subject = useSubject({ kind: 'znode', name: '/brokers/ids' });
  return (
    <section className="znode ids" style={boxStyle(box)} aria-label="/brokers/ids" data-subject={subject}>
      <b className="mono">/brokers/ids</b>
      <Watches path="/brokers/ids" watches={watches} />
      <p className="znode-kind">
        {isKnown ? strings.liveBrokers : strings.unreadable}
        {hiddenCount > 0 ? ` · ${strings.hidden(hiddenCount)}` : ''}
      </p>
    </section>
  );
});

export const ControllerZnode = memo(function ControllerZnode({
  box,
  watches,
  isKnown,
  isDeleted,
}: WatchedZnodeProps & { readonly isDeleted: boolean }) {
  const strings = usePanelStrings().controllers.znodes;
  const controller = usePlayground(({ view }) => view.metadata.controller);
  const subject = useSubject({ kind: 'znode', name: '/controller' });
  const look = !isKnown ? 'unknown' : controller !== null ? 'ephemeral' : isDeleted ? 'deleted' : 'absent';
  return (
    <section
      className={`znode ${look}`}
      style={boxStyle(box)}
      aria-label="/controller"
      data-znode="/controller"
      data-subject={subject}
    >
      <b className="mono path">/controller</b>
      {controller === null ? (
        <p className="znode-state">{look === 'ephemeral' ? '' : strings[look]}</p>
      ) : (
        <>
          <p className="znode-kind">{strings.ownedBy(controller)}</p>
          <p className="mono value">
            "brokerid": <b>{controller}</b>
          </p>
        </>
      )}
      <Watches path="/controller" watches={watches} />
    </section>
  );
});

/** Draws `/controller_epoch`, which outlasts every controller. */
export const EpochZnode = memo(function EpochZnode({ box, isKnown }: ZnodeProps) {
  const epoch = usePlayground(({ view }) => view.metadata.controllerEpoch);
  const subject = useSubject({ kind: 'znode', name: '/controller_epoch' });
  return isKnown ? (
    <p className="znode epoch mono" style={boxStyle(box)} data-znode="/controller_epoch" data-subject={subject}>
      /controller_epoch: <b>{epoch}</b>
    </p>
  ) : null;
});

/** Draws the state znode of the partition in focus. */
export const StateZnode = memo(function StateZnode({ box, isKnown }: ZnodeProps) {
  const strings = usePanelStrings().controllers.znodes;
  const partition = usePlayground(focusPartition);
  const { key = '', topic = '', leader = null, leaderEpoch = 0, isr = [] } = partition ?? {};
  const isLeaderDown = usePlayground(({ view }) => isDown(brokerById(view, leader) ?? { process: 'running' }));
  const [folder, file] = [`/brokers/topics/${topic}`, `/partitions/${partition?.partition}/state`];
  const subject = useSubject({ kind: 'znode', name: folder + file });
  const leaderSubject = useSubject({ kind: 'leader', key });
  const isrSubject = useSubject({ kind: 'isr', key });
  if (partition === null)
    return (
      <section className="znode absent" style={boxStyle(box)} aria-label="/brokers/topics">
        <b className="mono">/brokers/topics</b>
        <p className="znode-state">{strings.noTopic}</p>
      </section>
    );
  return (
    <section className="znode state" style={boxStyle(box)} aria-label={folder + file} data-subject={subject}>
      <b className="mono long-path" title={folder + file}>
        <span>{folder}</span>
        <span>{file}</span>
      </b>
      <b className="short-path" title={folder + file}>
        {strings.stateOf(key)}
      </b>
      <p className="znode-kind">{!isKnown ? strings.unknown : leader === null ? strings.absent : strings.persistent}</p>
      {leader === null ? null : (
        <>
          <p className="mono value" data-subject={leaderSubject}>
            "leader": <b>{leader}</b>{' '}
            {isLeaderDown ? <em>{strings.isDown}</em> : leader < 0 ? <em>{strings.noLeader}</em> : null}
          </p>
          <p className="mono minor">
            "leader_epoch": <b>{leaderEpoch}</b>
          </p>
          <p className="mono" data-subject={isrSubject}>
            "isr": <b>[{isr.join(',')}]</b>
          </p>
        </>
      )}
    </section>
  );
});

/** A watch fires once, so it is gone until its broker sets it again. */
function Watches({ path, watches: { set, fired } }: { readonly path: WatchedPath; readonly watches: WatchesView }) {
  const strings = usePanelStrings().controllers.znodes;
  const subject = useSubject({ kind: 'watch', name: path });
  return (
    <p className="watches" data-watched={path} data-subject={subject}>
      {set.length === 0 ? null : (
        <span data-set={set.join()}>
          <Icon name="eye" size={14} />
          {strings.watchedBy(set)}
        </span>
      )}
      {fired.length === 0 ? null : (
        <span className="fired" data-fired={fired.join()}>
          <Icon name="bolt" size={13} />
          {strings.fired(fired)}
        </span>
      )}
    </p>
  );
}
