import { useLayoutEffect, useRef } from 'react';
import { historiesOf } from '../../../projection/grid/partition-history.ts';
import { Icon } from '../../components/Icon.tsx';
import { useFrame, usePage, usePlayground } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { clamp } from '../../layout/geometry.ts';
import { middleOf, type GridColumn } from './grid-frame.ts';

interface CrownProps {
  readonly rowKey: string;
  /** The broker that has been elected and has not learned of it yet. */
  readonly to: GridColumn;
  readonly columns: readonly GridColumn[];
  readonly left: number;
}

/** The decision takes about one trip to reach the broker, which is twice the time over which an effect is drawn. */
const SETTLES_PER_TRIP = 2;

/** Slides from the previous leader to the edge of the elected cell. It lands when that cell becomes the leader. */
export function Crown({ rowKey, to, columns, left }: CrownProps) {
  const { store, session } = usePage().playground;
  const element = useRef<HTMLSpanElement>(null);
  const election = usePlayground(({ view }) => historiesOf(view.events).get(rowKey)?.election);
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  // ZooKeeper stores a decision before the controller reports it. Until then the crown rests on the previous leader.
  const isReported = election?.leader === to.brokerId;
  const from = columns.find(({ brokerId }) => brokerId === (isReported ? election.previous : election?.leader));
  const isRightward = from !== undefined && from.x < to.x;
  const move = (nowUs: number): void => {
    if (from === undefined || election === undefined || element.current === null) return;
    const tripUs = (store.getState().stageStory?.settleUs ?? 1) * SETTLES_PER_TRIP;
    const share = !isReported ? 0 : (1 - Math.cos(Math.PI * clamp((nowUs - election.atUs) / tripUs, 0, 1))) / 2;
    const [start, end] = [middleOf(from), isRightward ? to.x - 4 : to.x + to.width + 4];
    element.current.style.transform = `translateX(${(start + (end - start) * share - left).toFixed(1)}px)`;
  };
  useFrame(move);
  useLayoutEffect(() => move(session.presentUs()));
  return isStill || from === undefined || from === to ? null : (
    <span ref={element} className={isRightward ? 'sliding-crown' : 'sliding-crown leftward'} aria-hidden="true">
      <Icon name="crown" size={18} />
    </span>
  );
}
