import type { ReplicaView } from '../../../projection/view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { levelOf, type TankWindow } from '../../layout/tank-window.ts';
import { PostRow } from '../tank/PostRow.tsx';
import type { Rise } from '../tank/Settling.tsx';

interface PostsProps {
  readonly leader: ReplicaView;
  readonly brokerId: number;
  readonly window: TankWindow;
  readonly rise: Rise;
  readonly size: Pick<Rect, 'width' | 'height'>;
}

/** The length of a broker's name. */
const NAME_HEIGHT = 56;

/** Draws the log end offset that the leader knows of each replica. The high watermark follows the lowest in the ISR. */
export function Posts({ leader, brokerId, window, rise, size }: PostsProps) {
  const { stage } = useStrings();
  const rowHeight = size.height / window.rows;
  const heightOf = (offset: number): number => (levelOf(window, offset) - window.base) * rowHeight;
  const posts = [{ brokerId, logEndOffset: leader.logEndOffset }, ...leader.followers]
    .toSorted((a, b) => a.brokerId - b.brokerId)
    .map(({ brokerId: id, logEndOffset: offset }) => ({
      id,
      name: stage.broker(id),
      offset,
      height: heightOf(offset ?? leader.logEndOffset),
      isOut: !leader.isr.includes(id),
    }));
  return (
    <PostRow
      posts={posts}
      leaderHeight={heightOf(leader.logEndOffset)}
      nameHeight={NAME_HEIGHT}
      slide={{ distance: rise.slidRows * rowHeight, sinceUs: rise.sinceUs }}
      size={size}
      caption={`${stage.simple.leadersView} ${stage.simple.ofEachLog}`}
    />
  );
}
