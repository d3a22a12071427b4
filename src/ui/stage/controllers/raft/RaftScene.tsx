import { useCallback, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { RaftView } from '../../../../projection/quorum/raft-view.ts';
import { share } from '../../../../projection/share.ts';
import type { StoryMessage } from '../../../../projection/story/story-view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Size } from '../../../interactions/use-size.ts';
import type { MessageRoute } from '../../motion/message-route.ts';
import { StoryMessages } from '../../motion/StoryMessages.tsx';
import { SubjectMark } from '../../shared/SubjectMark.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { controlLabelOf, controlMessageOf } from '../parts/control-label.ts';
import { ChangeMetadata } from '../parts/ControlButtons.tsx';
import { CurrentControlMessage } from '../parts/CurrentControlMessage.tsx';
import { Meanwhile } from '../parts/Meanwhile.tsx';
import { ControllerCard } from './ControllerCard.tsx';
import { ElectionCard } from './ElectionCard.tsx';
import { levelsUpTo, logWindowOf, type LogWindow } from './log-window.ts';
import { Observers } from './Observers.tsx';
import { QuorumWatermark } from './QuorumWatermark.tsx';
import { raftFrame } from './raft-frame.ts';
import { raftRoute } from './raft-routes.ts';
import { RaftWires } from './RaftWires.tsx';
import { RecordLine, type ChosenRecord } from './RecordLine.tsx';
import { RequestRows } from './RequestRows.tsx';

interface RaftSceneProps {
  readonly raft: RaftView;
  readonly size: Size;
  readonly isEmbedded: boolean;
}

/** Draws the KRaft controllers with their metadata logs, the election and the brokers that observe them. */
export function RaftScene({ raft, size, isEmbedded }: RaftSceneProps) {
  const strings = usePanelStrings().controllers;
  const { nodes, leaderId, posts, highWatermark, mine, rise } = raft;
  const [nodeCount, postCount] = [nodes.length, posts.length];
  const leaderIndex = nodes.findIndex(({ id }) => id === leaderId);
  const frame = useMemo(
    () => raftFrame(size, { nodeCount, leaderIndex, postCount }, isEmbedded),
    [size, nodeCount, leaderIndex, postCount, isEmbedded],
  );
  const window = useLogWindow(raft, frame.levelCount);
  const levels = levelsUpTo(window, highWatermark ?? 0);
  const isFull = levels >= frame.levelCount - 2;
  // In a full tank, the high watermark rises over the new records, and then sinks back with them.
  const slidLevels =
    rise === null || !isFull
      ? 0
      : Math.min(levels - Math.ceil(levelsUpTo(window, rise.from)), frame.levelCount - levels);
  const [clicked, setClicked] = useState<ChosenRecord | null>(null);
  const markedOffset = usePlayground(
    ({ uiState }) => uiState.subjects?.find(({ kind }) => kind === 'metadataRecord')?.offset,
  );
  const chosen = markedOffset === undefined ? clicked : { nodeId: raft.newestId, offset: markedOffset };
  const hosts = usePlayground(useShallow(({ view }) => view.quorum.servers.map(({ host }) => host)));
  const mineFrom = mine?.from ?? null;
  const route = useCallback(
    (message: StoryMessage): MessageRoute | undefined => {
      const { type } = controlMessageOf(message);
      const client = hosts.indexOf(message.client);
      const isChange = message.api === 'Envelope' || type === 'change' || type === 'changed';
      const asker = isChange ? 'change' : client < 0 ? 'brokers' : client;
      const server = hosts.indexOf(message.server);
      // Brokers try every controller in turn while they look for the active one. They have a link only to that.
      if (asker === 'brokers' && server !== leaderIndex && !message.isLabelled) return undefined;
      const found = raftRoute(frame, asker, server);
      const range = { left: 2, right: frame.width - 2 };
      return found && { ...found, range, label: controlLabelOf(message, strings.messages, mineFrom) };
    },
    [frame, hosts, leaderIndex, strings, mineFrom],
  );
  const subject = useSubject({ kind: 'controlPlane' });
  const isOfMachine = usePlayground(({ uiState }) => uiState.subjects?.some(({ kind }) => kind === 'machine'));
  const isStarting =
    raft.election?.stage === 'won' &&
    raft.change?.group.record.type === 'LeaderChangeMessage' &&
    !raft.change.isCommitted;
  const [first, last] = [frame.nodes[0], frame.nodes.at(-1)];
  return (
    <>
      {frame.form === 'stacked' ? <CurrentControlMessage /> : null}
      <div className={`control-scene raft on-${frame.form}`} style={{ height: frame.height }}>
        <RaftWires frame={frame} raft={raft} route={route} />
        <div className="change-place" style={boxStyle(frame.change)}>
          <ChangeMetadata />
        </div>
        {nodes.map((node, i) => {
          const place = frame.nodes[i];
          return place === undefined ? null : (
            <ControllerCard
              key={node.host}
              {...{ node, place, window, highWatermark, mine, slidLevels }}
              form={frame.form}
              levelCount={frame.levelCount}
              leaderId={leaderId}
              posts={node.id === leaderId ? posts : null}
              slideUs={rise?.sinceUs ?? null}
              electedUs={node.id === leaderId && raft.election?.stage === 'won' ? raft.election.sinceUs : null}
              chosenOffset={chosen?.nodeId === node.id ? chosen.offset : null}
              onChoose={setClicked}
            />
          );
        })}
        {first === undefined || last === undefined || subject === undefined || isOfMachine === true ? null : (
          <div
            className="quorum-subject"
            data-subject=""
            style={{
              left: first.card.x,
              top: frame.form === 'stacked' ? first.card.y : frame.top,
              width: last.card.x + last.card.width - first.card.x,
              height: last.card.y + last.card.height - (frame.form === 'stacked' ? first.card.y : frame.top),
            }}
          />
        )}
        <RequestRows frame={frame} raft={raft} />
        {leaderId === null ? (
          <div className="meanwhile-place" style={boxStyle(frame.meanwhile)}>
            <Meanwhile />
          </div>
        ) : null}
        {leaderId === null && frame.form === 'stacked' ? null : (
          <QuorumWatermark
            frame={frame}
            highWatermark={highWatermark}
            levels={levels}
            slidLevels={slidLevels}
            slideUs={rise?.sinceUs ?? null}
          />
        )}
        <ElectionCard
          box={frame.election}
          election={raft.election}
          isUpright={frame.form === 'wide'}
          isStarting={isStarting}
        />
        <Observers
          box={frame.observers}
          form={frame.form}
          highWatermark={highWatermark}
          changeEnd={raft.change?.isCommitted === true ? raft.change.end : 0}
        />
        {frame.recordLine === null ? null : <RecordLine box={frame.recordLine} raft={raft} chosen={chosen} />}
        <StoryMessages route={route} />
        <SubjectMark scene={{ frame, raft }} />
      </div>
    </>
  );
}

/** The window keeps its identity while it is equal, so that unchanged tanks are not rendered again. */
function useLogWindow(raft: RaftView, levelCount: number): LogWindow {
  const next = logWindowOf(raft, levelCount);
  const [kept, setKept] = useState(next);
  const window = share(kept, next);
  if (window !== kept) setKept(window);
  return window;
}
