import { useCallback, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerHost } from '../../../../engine/metadata/hosts.ts';
import type { EnsembleView } from '../../../../projection/quorum/ensemble-view.ts';
import type { StoryMessage } from '../../../../projection/story/story-view.ts';
import { hasQuorum, type BrokerView } from '../../../../projection/view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Size } from '../../../interactions/use-size.ts';
import type { MessageRoute } from '../../motion/message-route.ts';
import { StoryMessages } from '../../motion/StoryMessages.tsx';
import { SubjectMark } from '../../shared/SubjectMark.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { isSessionHealthy } from '../../simple/session-status.ts';
import { controlLabelOf } from '../parts/control-label.ts';
import { ChangeMetadata, ControlLinks } from '../parts/ControlButtons.tsx';
import { CurrentControlMessage } from '../parts/CurrentControlMessage.tsx';
import { mostRelevant } from '../parts/most-relevant.ts';
import { BrokerColumn } from './BrokerColumn.tsx';
import { ControllerBox } from './ControllerBox.tsx';
import { ensembleFrame } from './ensemble-frame.ts';
import { ensembleRoute, labelledAmongBrokers } from './ensemble-routes.ts';
import { EnsembleWires } from './EnsembleWires.tsx';
import { Servers } from './Servers.tsx';
import { BrokerIdsZnode, ControllerZnode, EpochZnode, StateZnode } from './Znodes.tsx';

interface EnsembleSceneProps {
  readonly ensemble: EnsembleView;
  readonly size: Size;
  readonly isEmbedded: boolean;
}

/** Draws ZooKeeper's servers and znodes above the brokers, their sessions and the controller. */
export function EnsembleScene({ ensemble, size, isEmbedded }: EnsembleSceneProps) {
  const strings = usePanelStrings().controllers;
  const servers = usePlayground(useShallow(({ view }) => view.quorum.servers.map(({ host }) => host)));
  const [serverCount, brokerCount] = [servers.length, ensemble.brokers.length];
  const frame = useMemo(
    () => ensembleFrame(size, { serverCount, brokerCount }, isEmbedded),
    [size, serverCount, brokerCount, isEmbedded],
  );
  const brokers = usePlayground(
    useShallow(({ view }) => {
      const rankOf = (broker: BrokerView): number =>
        (broker.isController || broker.brokerId === view.metadata.controller ? 4 : 0) +
        (broker.host === view.commands.action?.commands.find((command) => 'machine' in command)?.machine ? 2 : 0) +
        (isSessionHealthy(view, broker) ? 0 : 1);
      return mostRelevant(view.brokers, frame.columns.length, rankOf).map(({ host }) => host);
    }),
  );
  const work = ensemble.controller;
  const controller = work?.status === 'active' ? brokerHost(work.brokerId) : null;
  const places = useMemo(() => ({ frame, servers, brokers, controller }), [frame, servers, brokers, controller]);
  const labelledId = usePlayground(({ stageStory }) => labelledAmongBrokers(places, stageStory?.messages ?? [])?.id);
  const route = useCallback(
    (message: StoryMessage): MessageRoute | undefined => {
      const found = ensembleRoute(places, message, labelledId);
      return found && { ...found, label: controlLabelOf(message, strings.messages) };
    },
    [places, labelledId, strings],
  );
  const isUp = usePlayground(({ view }) => hasQuorum(view.quorum));
  const isKnown = usePlayground(({ view }) => view.metadata.known);
  const subject = useSubject({ kind: 'controlPlane' });
  const isOfServer = usePlayground(({ uiState }) => uiState.subjects?.some(({ kind }) => kind === 'machine'));
  return (
    <>
      {frame.form === 'stacked' ? <CurrentControlMessage /> : null}
      <div className={`control-scene zookeeper on-${frame.form}`} style={{ height: frame.height }}>
        <div
          className={isUp ? 'control-card ensemble' : 'control-card ensemble bad'}
          style={boxStyle(frame.ensemble)}
          data-subject={isOfServer === true ? undefined : subject}
        />
        <Servers frame={frame} write={ensemble.write} zxids={ensemble.zxids} />
        {frame.form === 'small' ? null : (
          <div className="ensemble-tools" style={boxStyle(frame.tools)}>
            {frame.form === 'wide' ? (
              <p className="control-note">
                <b>{strings.znodes.title}</b> {strings.znodes.note}
              </p>
            ) : null}
            <ChangeMetadata />
            <ControlLinks panel="znodes" />
          </div>
        )}
        <BrokerIdsZnode
          box={frame.ids}
          watches={ensemble.watches['/brokers/ids']}
          {...{ isKnown }}
          hiddenCount={brokerCount - brokers.length}
        />
        {frame.epochZnode === null ? null : <EpochZnode box={frame.epochZnode} {...{ isKnown }} />}
        <ControllerZnode
          box={frame.controllerZnode}
          watches={ensemble.watches['/controller']}
          isDeleted={ensemble.deletions.some(({ path }) => path === '/controller')}
          {...{ isKnown }}
        />
        <StateZnode box={frame.stateZnode} {...{ isKnown }} />
        {frame.caption === null ? null : (
          <div className="brokers-caption" style={boxStyle(frame.caption)}>
            <h3>{strings.brokers.title}</h3>
            <p className="control-note">{strings.brokers.note}</p>
          </div>
        )}
        <EnsembleWires places={places} route={route} />
        {frame.columns.map((column, i) => {
          const session = ensemble.brokers.find(({ brokerId }) => brokerHost(brokerId) === brokers[i]);
          return session === undefined ? null : (
            <BrokerColumn
              key={session.brokerId}
              {...{ column, session, isKnown }}
              isDeleted={ensemble.deletions.some(({ path }) => path === `/brokers/ids/${session.brokerId}`)}
              ownerId={work?.status === 'active' ? work.brokerId : null}
            />
          );
        })}
        <ControllerBox box={frame.controller} work={work} isUp={isUp} />
        <StoryMessages route={route} />
        <SubjectMark scene={frame} />
      </div>
    </>
  );
}
