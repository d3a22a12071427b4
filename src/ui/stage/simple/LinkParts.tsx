import { useRef } from 'react';
import { useFrame } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { linkOutline, pointAlong, type LinkPath } from '../../layout/simple-layout.ts';

/** Draws a link with an arrow, or dashed with a cross while nothing gets through. */
export function LinkShape({
  kind,
  path,
  isBroken,
}: {
  readonly kind: string;
  readonly path: LinkPath;
  readonly isBroken: boolean;
}) {
  const [before = { x: 0, y: 0 }, end = before] = path.slice(-2);
  const middle = { x: (before.x + end.x) / 2, y: (before.y + end.y) / 2 };
  const angle = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI;
  return (
    <g className={`simple-link ${isBroken ? 'broken' : kind}`}>
      <path d={linkOutline(path)} />
      {isBroken ? (
        <path className="cross" d={`M${middle.x - 4} ${middle.y - 4}l8 8m0 -8l-8 8`} />
      ) : (
        <path d="M-7 -4.5L-1 0L-7 4.5" transform={`translate(${end.x} ${end.y}) rotate(${angle})`} />
      )}
    </g>
  );
}

export interface MovingRecords {
  readonly kind: string;
  /** This is undefined if their link is not drawn. */
  readonly path: LinkPath | undefined;
  readonly sentUs: number;
  readonly arrivesUs: number;
}

/** Draws the requests and responses that carry records. Their positions are a function of virtual time. */
export function Packets({ inFlight }: { readonly inFlight: () => readonly MovingRecords[] }) {
  const producePath = useRef<SVGPathElement>(null);
  const dataPath = useRef<SVGPathElement>(null);
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  useFrame((nowUs) => {
    const dots = { produce: '', data: '' };
    for (const { kind, path, sentUs, arrivesUs } of inFlight()) {
      if (path === undefined || nowUs > arrivesUs) continue;
      const { x, y } = pointAlong(path, isStill ? 0.5 : (nowUs - sentUs) / Math.max(1, arrivesUs - sentUs));
      dots[kind === 'produce' ? 'produce' : 'data'] += `M${x.toFixed(1)} ${y.toFixed(1)}h0`;
    }
    for (const kind of ['produce', 'data'] as const) {
      const path = (kind === 'produce' ? producePath : dataPath).current;
      if (path !== null && path.getAttribute('d') !== dots[kind]) path.setAttribute('d', dots[kind]);
    }
  });
  return (
    <>
      <path ref={producePath} className="packets produce" />
      <path ref={dataPath} className="packets" />
    </>
  );
}
