import { memo } from 'react';
import type { SimpleLayout } from '../../layout/simple-layout.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSharedWindow } from './use-shared-window.ts';
import { readerOf, nextOffsetIn } from './partition-clients.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import { Settling } from '../tank/Settling.tsx';
import { useSubject } from '../shared/use-subject.ts';

interface WatermarkProps {
  readonly layout: SimpleLayout;
  readonly partition: PartitionView;
}

/** The vertical space that a two-line label needs. */
const LABEL_HEIGHT = 42;
const LINE_HEIGHT = 14;
const MIN_GUTTER_FOR_ONE_LINE = 110;

/** Draws the high watermark across the replicas, and the committed offset of a stopped consumer below it. */
export const WatermarkLine = memo(function WatermarkLine({ layout, partition }: WatermarkProps) {
  const { simple } = useStrings().stage;
  const { key } = partition;
  const { cards, gutter, tankRows } = layout;
  const { window, highWatermark, rise } = useSharedWindow(key, tankRows);
  const committed = usePlayground(({ view }) => {
    const reader = readerOf(view, key);
    return reader !== undefined && isDown(reader) ? nextOffsetIn(view, reader, key) : null;
  });
  const missedMinIsr = usePlayground(({ view }) => {
    const diagnosis = diagnosisOf(partition, view);
    return diagnosis.kind === 'belowMinIsr' && view.run.features.holdsBelowMinIsr !== false ? diagnosis.minIsr : null;
  });
  const subject = useSubject({ kind: 'highWatermark', key });
  const tanks = cards.filter(({ hasReplica }) => hasReplica).map(({ tank }) => tank);
  const last = tanks.at(-1);
  if (last === undefined) return null;
  if (layout.form === 'narrow') return <WatermarkKey layout={layout} highWatermark={highWatermark} />;
  const rowHeight = last.height / tankRows;
  const labelX = gutter.x + 11;
  const end = Math.min(rightOf(gutter) - 6, labelX + 98);
  const line = tanks.map((tank, i) => `M${rightOf(tank)} 0H${tanks[i + 1]?.x ?? end}`);
  const words = gutter.width < MIN_GUTTER_FOR_ONE_LINE ? simple.highWatermark.split(' ') : [simple.highWatermark];
  const level = (highWatermark - window.base) * rowHeight;
  const depth = committed === null ? 0 : (highWatermark - Math.max(committed, window.base)) * rowHeight;
  const wordsTop = -7 - LINE_HEIGHT * words.length;
  // Near the bottom of the tanks, the tab of the ISR takes the space under the line.
  const committedY = level < LABEL_HEIGHT ? wordsTop - 22 : Math.max(Math.min(depth, level - 4), LABEL_HEIGHT);
  const held = missedMinIsr === null ? [] : [simple.cannotRise, simple.minIsrIs(missedMinIsr)];
  const hasLabels = layout.form !== 'small';
  return (
    <svg className="simple-overlay" width={layout.width} height={layout.height} aria-hidden="true">
      <Settling
        x={0}
        y={bottomOf(last) - level}
        distance={(rise.slidRows + rise.from - highWatermark) * rowHeight}
        sinceUs={rise.sinceUs}
      >
        <g className="watermark">
          <path d={line.join('')} />
          {hasLabels ? (
            <>
              {held.map((text, i) => (
                <text key={text} className="held" x={labelX} y={wordsTop - 2 - LINE_HEIGHT * (held.length - 1 - i)}>
                  {text}
                </text>
              ))}
              <g data-subject={subject}>
                {words.map((word, i) => (
                  <text key={word} x={labelX} y={wordsTop + LINE_HEIGHT * (i + 1)} fontWeight={700}>
                    {word}
                  </text>
                ))}
              </g>
              <text x={labelX} y={17} fontSize={13}>
                {simple.offset(highWatermark)}
              </text>
            </>
          ) : null}
        </g>
        {committed === null || !hasLabels ? null : (
          <g className="committed-offset">
            <path d={`M${rightOf(last)} ${depth}H${gutter.x}L${labelX - 2} ${committedY}`} />
            <text x={labelX} y={committedY - 3} fontWeight={700}>
              {simple.consumer}
            </text>
            <text x={labelX} y={committedY + 11}>
              {simple.offset(committed)}
            </text>
          </g>
        )}
      </Settling>
      {hasLabels ? null : (
        <g className="watermark" transform={`translate(${layout.width - 14} ${layout.height - 6})`}>
          <text
            data-subject={subject}
            textAnchor="end"
            fontWeight={700}
          >{`╌╌ ${simple.highWatermark} ${highWatermark}`}</text>
        </g>
      )}
    </svg>
  );
});

/** Tanks that lie below one another share no line, so a key above them names the surface of their water. */
function WatermarkKey({ layout, highWatermark }: { readonly layout: SimpleLayout; readonly highWatermark: number }) {
  const { simple } = useStrings().stage;
  const subject = useSubject({ kind: 'highWatermark' });
  return (
    <svg className="simple-overlay" width={layout.width} height={layout.height} aria-hidden="true">
      <g className="watermark" transform={`translate(${layout.gutter.x + 10} 18)`}>
        <path className="wave" d="M0 -4q4 -4 8 0t8 0t8 0" />
        <text
          data-subject={subject}
          x={30}
          fontWeight={700}
        >{`${simple.highWatermark}: ${simple.offset(highWatermark)}`}</text>
      </g>
    </svg>
  );
}
