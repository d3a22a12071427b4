import type { SenderView } from '../../../projection/producer/sender-view.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import type { ProducerFrame } from './producer-frame.ts';

/** A link meets a row or a lane this far below its top. */
const LINK_Y = 46;

function linkYOf({ y, height }: Rect): number {
  return y + Math.min(LINK_Y, height / 2);
}

/** Returns the link from a lane to its broker, on which the messages travel. */
export function networkLink({ requests, broker }: ProducerFrame['lanes'][number]): LinkPath {
  const y = linkYOf(requests);
  return [
    { x: rightOf(requests), y },
    { x: broker.x, y },
  ];
}

/** Returns the way of a record from the partitioner into a row. */
export function linkIntoRow({ partitioner, form }: ProducerFrame, row: Rect): LinkPath | null {
  if (partitioner === null || form === 'stacked') return null;
  const from = { x: rightOf(partitioner), y: bottomOf(partitioner) - 24 };
  return elbow(from, { x: row.x, y: linkYOf(row) }, 0.5);
}

/** Returns the way of a row's batches to the lane of its leader. Each row bends at its own place, so that links can cross. */
export function linkOutOfRow(frame: ProducerFrame, { rows, lanes }: SenderView, index: number): LinkPath | null {
  const row = frame.rows[index];
  const lane = frame.lanes[lanes.findIndex(({ brokerId }) => brokerId === rows[index]?.leader)]?.requests;
  if (row === undefined || lane === undefined || frame.form === 'stacked') return null;
  const y = linkYOf(row);
  const to = { x: lane.x, y: clamp(y, lane.y + 16, bottomOf(lane) - 16) };
  return elbow({ x: rightOf(row), y }, to, (index + 1) / (rows.length + 1));
}

function elbow(from: LinkPath[number], to: LinkPath[number], share: number): LinkPath {
  const x = from.x + (to.x - from.x) * share;
  return Math.abs(from.y - to.y) < 14 ? [from, { ...to, y: from.y }] : [from, { x, y: from.y }, { x, y: to.y }, to];
}
