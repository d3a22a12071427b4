import { useId } from 'react';
import type { Rect } from '../../layout/geometry.ts';
import { Settling } from './Settling.tsx';

export interface Post {
  readonly id: number;
  readonly name: string;
  /** The log end offset that the leader knows, or null before the first Fetch. */
  readonly offset: number | null;
  /** How high that offset is above the bottom, in pixels. */
  readonly height: number;
  readonly isOut: boolean;
}

interface PostRowProps {
  readonly posts: readonly Post[];
  /** The height of the leader's own log end, up to which every post has a dashed outline. */
  readonly leaderHeight: number;
  /** The length of the names, which are written upwards from the foot of their posts. */
  readonly nameHeight: number;
  /** How far the posts slide down from this time on. */
  readonly slide: { readonly distance: number; readonly sinceUs: number };
  readonly size: Pick<Rect, 'width' | 'height'>;
  readonly caption: string;
}

const NUMBER_HEIGHT = 18;
const GAP = 3;

/** Draws how far a leader knows each log to reach. */
export function PostRow({ posts, leaderHeight, nameHeight, slide, size: { width, height }, caption }: PostRowProps) {
  const clip = useId();
  const step = (width + GAP) / posts.length;
  const postWidth = step - GAP;
  const topAt = (level: number): number => height - Math.max(4, level);
  const hasNames = height >= nameHeight + NUMBER_HEIGHT;
  const label = posts.map(({ name, offset }) => `${name}: ${offset ?? '?'}`).join(', ');
  return (
    <svg className="posts" width={width} height={height} role="img" aria-label={`${caption}. ${label}`}>
      <clipPath id={clip}>
        <rect x={-1} y={-2} width={width + 2} height={height + 2} />
      </clipPath>
      <g clipPath={`url(#${clip})`}>
        <Settling x={0} y={0} {...slide}>
          {posts.map(({ id, offset, height: level, isOut }, i) => {
            const box = { x: i * step + 0.5, width: postWidth - 1, height: 2 * height, rx: 2 };
            const top = topAt(offset === null ? leaderHeight : level);
            const digits = String(offset ?? '?');
            const isShort = hasNames && height - top < nameHeight + NUMBER_HEIGHT;
            return (
              <g key={id} className={isOut ? 'post out' : 'post'} data-post={id}>
                <rect {...box} className="awaited" y={topAt(leaderHeight)} />
                {offset === null ? null : (
                  <>
                    <rect {...box} y={top} />
                    <path d={`M${box.x} ${top}h${box.width}`} />
                  </>
                )}
                <text
                  className="number"
                  x={i * step + postWidth / 2}
                  y={isShort ? Math.min(top - 5, height - nameHeight - 4) : Math.min(top + 15, height - 3)}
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
        ? posts.map(({ id, name }, i) => (
            <text
              key={id}
              className="name"
              transform={`translate(${i * step + postWidth / 2 + 4} ${height - 4}) rotate(-90)`}
            >
              {name}
            </text>
          ))
        : null}
    </svg>
  );
}
