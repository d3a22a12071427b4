import { memo, type CSSProperties } from 'react';
import { majorityOf } from '../../../../projection/quorum/raft-view.ts';
import { canElectQuorumLeader } from '../../../../projection/story/narration/server-progress.ts';
import { hasQuorum, voterCountOf } from '../../../../projection/view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { bottomOf, rightOf } from '../../../layout/geometry.ts';
import { Entrance } from '../../motion/Entrance.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import type { RaftFrame } from './raft-frame.ts';

interface QuorumWatermarkProps {
  readonly frame: RaftFrame;
  readonly highWatermark: number | null;
  /** The number of levels below the line. */
  readonly levels: number;
  /** How many levels the line sinks from `slideUs` on, with the rows. */
  readonly slidLevels: number;
  readonly slideUs: number | null;
}

/** Draws the high watermark across the tanks, with the rule that moves it. */
export const QuorumWatermark = memo(function QuorumWatermark(props: QuorumWatermarkProps) {
  const { frame, highWatermark, levels, slidLevels, slideUs } = props;
  const { stage, controllers } = usePanelStrings();
  const strings = controllers.watermark;
  const voterCount = usePlayground(({ view }) => voterCountOf(view.quorum));
  const isStuck = usePlayground(({ view }) => !hasQuorum(view.quorum) && !canElectQuorumLeader(view));
  const subject = useSubject({ kind: 'metadataHighWatermark' });
  const { nodes, gutter, levelCount, form } = frame;
  const tank = nodes.at(-1)?.tank ?? gutter;
  const y = Math.round(bottomOf(tank) - (levels * tank.height) / levelCount);
  const end = Math.min(rightOf(gutter) - 14, gutter.x + 112);
  const line = nodes.map((node, i) => `M${rightOf(node.tank)} ${y}H${nodes[i + 1]?.tank.x ?? end}`).join('');
  const box = form === 'stacked' ? gutter : { x: gutter.x + 8, y: y - 20, width: end - gutter.x - 8, height: 0 };
  return (
    <div
      className="quorum-level"
      style={{ '--slid': `${form === 'stacked' ? 0 : (slidLevels * tank.height) / levelCount}px` } as CSSProperties}
    >
      <Entrance sinceUs={slidLevels === 0 ? null : slideUs} />
      {form === 'stacked' || highWatermark === null ? null : (
        <svg className="quorum-line" aria-hidden="true">
          <path d={line} />
        </svg>
      )}
      <div className="quorum-watermark" style={{ ...boxStyle(box), height: undefined }} data-subject={subject}>
        <b>{form === 'small' ? strings.short : stage.simple.highWatermark}</b>
        <span data-high-watermark={highWatermark ?? undefined}>
          {highWatermark === null ? strings.unknown : stage.simple.offset(highWatermark)}
        </span>
        {isStuck ? (
          <p className="bad">
            <b>{strings.noQuorum}</b> {strings.cannotRise}
          </p>
        ) : highWatermark === null ? null : (
          <p>
            <b>{strings.majority}</b> {strings.rule(majorityOf(voterCount), voterCount)}
          </p>
        )}
      </div>
    </div>
  );
});
