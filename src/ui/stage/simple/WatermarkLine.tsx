import type { SimpleLayout } from '../../layout/simple-layout.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSharedWindow } from './use-shared-window.ts';
import { readerOf, nextOffsetIn } from './partition-clients.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { rightOf } from '../../layout/geometry.ts';
import { Eased } from '../shared/Eased.tsx';

interface WatermarkProps {
  readonly layout: SimpleLayout;
  readonly partition: PartitionView;
  /** Whether there is a gutter at the right for labels. */
  readonly hasLabels: boolean;
}

/** The vertical space that a two-line label needs. */
const LABEL_HEIGHT = 44;
const MIN_GUTTER_FOR_ONE_LINE = 118;

/** Draws the high watermark across the replicas, and the committed offset of a stopped consumer below it. */
export function WatermarkLine({ layout, partition: { key }, hasLabels }: WatermarkProps) {
  const { simple } = useStrings().stage;
  const { cards, tank } = layout;
  const { window, highWatermark } = useSharedWindow(key, tank.rows);
  const committed = usePlayground(({ view }) => {
    const reader = readerOf(view, key);
    return reader !== undefined && isDown(reader) ? nextOffsetIn(view, reader, key) : null;
  });
  const tanks = cards.filter(({ hasReplica }) => hasReplica);
  const last = cards.at(-1);
  if (last === undefined || tanks.length === 0) return null;
  const rowHeight = tank.height / tank.rows;
  const labelX = rightOf(last) + 8;
  const end = hasLabels ? Math.min(layout.width - 22, labelX + 96) : rightOf(last);
  const line = tanks.map((card, i) => {
    const next = tanks[i + 1];
    return `M${rightOf(card) - card.pad} 0H${next === undefined ? end : next.x + next.pad}`;
  });
  const words =
    layout.width - labelX < MIN_GUTTER_FOR_ONE_LINE - 8 ? simple.highWatermark.split(' ') : [simple.highWatermark];
  const depth = committed === null ? 0 : (highWatermark - Math.max(committed, window.base)) * rowHeight;
  const scale = `${key} ${rowHeight}`;
  // The nested groups move exactly as the water in a tank does.
  return (
    <Eased x={0} y={tank.top + tank.height + 1 + window.base * rowHeight} scale={scale}>
      <Eased x={0} y={-highWatermark * rowHeight} scale={scale}>
        <g className="watermark">
          <path d={line.join('')} />
          {hasLabels ? (
            <>
              {words.map((word, i) => (
                <text key={word} x={labelX} y={-8 - 14 * (words.length - 1 - i)} fontWeight={700}>
                  {word}
                </text>
              ))}
              <text x={labelX} y={17}>
                {simple.offset(highWatermark)}
              </text>
            </>
          ) : null}
        </g>
        {committed === null || !hasLabels ? null : (
          <g className="committed-offset">
            <path
              d={`M${rightOf(last) - last.pad} ${depth}h${last.pad}L${labelX - 2} ${Math.max(depth, LABEL_HEIGHT)}`}
            />
            <text x={labelX} y={Math.max(depth, LABEL_HEIGHT) - 3} fontWeight={700}>
              {simple.consumer}
            </text>
            <text x={labelX} y={Math.max(depth, LABEL_HEIGHT) + 12}>
              {simple.offset(committed)}
            </text>
          </g>
        )}
      </Eased>
    </Eased>
  );
}
