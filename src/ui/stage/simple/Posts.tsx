import { useId } from 'react';
import type { ReplicaView } from '../../../projection/view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { levelOf, type TankWindow } from '../../layout/tank-window.ts';
import { Settling, type Rise } from '../tank/Settling.tsx';

interface PostsProps {
  readonly leader: ReplicaView;
  readonly brokerId: number;
  readonly window: TankWindow;
  readonly rise: Rise;
  readonly size: Pick<Rect, 'width' | 'height'>;
}

/** The height of a broker's name, which is written upwards from the foot of its post. */
const NAME_HEIGHT = 56;
const NUMBER_HEIGHT = 18;
const GAP = 3;

/** Draws the log end offset that the leader knows of each replica. The high watermark follows the lowest in the ISR. */
export function Posts({ leader, brokerId, window, rise, size: { width, height } }: PostsProps) {
  const { stage } = useStrings();
  const clip = useId();
  const logs = [{ brokerId, logEndOffset: leader.logEndOffset }, ...leader.followers].toSorted(
    (a, b) => a.brokerId - b.brokerId,
  );
  const step = (width + GAP) / logs.length;
  const postWidth = step - GAP;
  const rowHeight = height / window.rows;
  const topOf = (offset: number): number => height - Math.max(4, (levelOf(window, offset) - window.base) * rowHeight);
  const hasNames = height >= NAME_HEIGHT + NUMBER_HEIGHT;
  const label = logs.map((log) => `${stage.broker(log.brokerId)}: ${log.logEndOffset ?? '?'}`).join(', ');
  return (
    <svg
      className="posts"
      width={width}
      height={height}
      role="img"
      aria-label={`${stage.simple.leadersView} ${stage.simple.ofEachLog}. ${label}`}
    >
      <clipPath id={clip}>
        <rect x={-1} y={-2} width={width + 2} height={height + 2} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        <Settling x={0} y={0} distance={rise.slidRows * rowHeight} sinceUs={rise.sinceUs}>
          {logs.map(({ brokerId: id, logEndOffset }, i) => {
            const box = { x: i * step + 0.5, width: postWidth - 1, height: 2 * height, rx: 2 };
            const top = topOf(logEndOffset ?? leader.logEndOffset);
            const digits = String(logEndOffset ?? '?');
            const isShort = hasNames && height - top < NAME_HEIGHT + NUMBER_HEIGHT;
            return (
              <g key={id} className={leader.isr.includes(id) ? 'post' : 'post out'} data-post={id}>
                <rect {...box} className="awaited" y={topOf(leader.logEndOffset)} />
                {logEndOffset === null ? null : (
                  <>
                    <rect {...box} y={top} />
                    <path d={`M${box.x} ${top}h${box.width}`} />
                  </>
                )}
                <text
                  className="number"
                  x={i * step + postWidth / 2}
                  y={isShort ? Math.min(top - 5, height - NAME_HEIGHT - 4) : Math.min(top + 15, height - 3)}
                  fontSize={Math.min(13, (postWidth + 1) / (0.62 * digits.length))}
                >
                  {digits}
                </text>
              </g>
            );
          })}
        </Settling>
      </g>
      {hasNames
        ? logs.map(({ brokerId: id }, i) => (
            <text
              key={id}
              className="name"
              transform={`translate(${i * step + postWidth / 2 + 4} ${height - 4}) rotate(-90)`}
            >
              {stage.broker(id)}
            </text>
          ))
        : null}
    </svg>
  );
}
