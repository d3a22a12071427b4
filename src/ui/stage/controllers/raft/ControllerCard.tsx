import { memo } from 'react';
import type { RaftView } from '../../../../projection/quorum/raft-view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { Entrance } from '../../motion/Entrance.tsx';
import { machineAppearance } from '../../shared/appearance.ts';
import { ProcessButton } from '../../shared/CardParts.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { PostRow } from '../../tank/PostRow.tsx';
import { MachineName } from '../parts/MachineName.tsx';
import { ControllerRole } from './ControllerRole.tsx';
import { levelsUpTo } from './log-window.ts';
import { MetadataTank, type MetadataTankProps } from './MetadataTank.tsx';
import type { NodeFrame, RaftForm } from './raft-frame.ts';

interface ControllerCardProps extends Omit<MetadataTankProps, 'box' | 'look' | 'showsDetails'> {
  readonly place: NodeFrame;
  readonly form: RaftForm;
  readonly leaderId: number | null;
  /** Only the leader has these. */
  readonly posts: RaftView['posts'] | null;
  readonly electedUs: number | null;
}

const MIN_WIDTH_FOR_ICONS = 232;
/** In a narrower card, Restart leaves room only for the controller's id. */
const MIN_WIDTH_FOR_RESTART = 185;
/** The length of a controller's id. */
const NAME_HEIGHT = 26;

/** Draws a controller with its metadata log, and beside the leader's log its view of all logs. */
export const ControllerCard = memo(function ControllerCard(props: ControllerCardProps) {
  const { place, form, leaderId, posts, electedUs, ...tank } = props;
  const { node, window, levelCount, slidLevels, slideUs } = tank;
  const { controlPlane, controllers } = usePanelStrings();
  const server = usePlayground(({ view }) => view.quorum.servers.find(({ host }) => host === node.host));
  const appearance = usePlayground(({ view }) =>
    server === undefined ? 'dead' : machineAppearance(server, view.quorum.servers, view.links),
  );
  const showsDetails = usePlayground(({ uiState }) => uiState.showsDetails);
  const subject = useSubject({ kind: 'machine', host: node.host });
  if (server === undefined) return null;
  const name = controlPlane.controller(node.id);
  const look = node.role === null ? 'dead' : node.id === leaderId ? 'active' : 'standby';
  const levelHeight = place.tank.height / levelCount;
  const heightOf = (offset: number): number => levelsUpTo(window, offset) * levelHeight;
  const isNarrow = form !== 'stacked' && place.card.width < MIN_WIDTH_FOR_ICONS;
  const isCramped = appearance === 'dead' && place.card.width < MIN_WIDTH_FOR_RESTART;
  const hasFreeLevel = levelsUpTo(window, node.logEndOffset) < levelCount;
  return (
    <section
      className={`controller-card ${appearance}${isNarrow ? ' narrow-card' : ''}`}
      style={boxStyle(place.card)}
      aria-label={name}
      data-controller={node.id}
      data-subject={subject}
    >
      <div className="control-card card-face">
        <Entrance sinceUs={electedUs} />
      </div>
      <MetadataTank {...tank} box={boxStyle(place.tank, place.card)} look={look} showsDetails={showsDetails} />
      {posts === null || place.posts === null ? null : (
        <div className="quorum-posts" style={boxStyle(place.posts, place.card)} title={controllers.posts.hint}>
          {hasFreeLevel && place.posts.width >= 66 ? <p aria-hidden="true">{controllers.posts.caption}</p> : null}
          <PostRow
            posts={posts.map(({ id, endOffset: offset }) => ({
              id,
              name: String(id),
              offset,
              height: heightOf(offset ?? 0),
              isOut: offset === null,
            }))}
            leaderHeight={heightOf(node.logEndOffset)}
            nameHeight={NAME_HEIGHT}
            slide={{ distance: slidLevels * levelHeight, sinceUs: slideUs ?? 0 }}
            size={place.posts}
            caption={controllers.posts.caption}
          />
        </div>
      )}
      <div className="controller-foot" style={boxStyle(place.foot, place.card)}>
        <header>
          <MachineName host={node.host} name={isCramped ? String(node.id) : name} appearance={appearance} />
          <ProcessButton machine={server} name={name} ends="kill" />
        </header>
        <ControllerRole {...{ node, server, leaderId, showsDetails }} isShort={isNarrow || form === 'stacked'} />
      </div>
    </section>
  );
});
