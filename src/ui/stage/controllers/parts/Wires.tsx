import { linkOutline, type LinkPath } from '../../../layout/simple-layout.ts';

export interface Wire {
  readonly path: LinkPath;
  /** A `cut` link is crossed. A `dead` one ends at a machine that is down. */
  readonly look: 'live' | 'dead' | 'cut' | 'slow';
}

/** How far from the start of a link its cross is. */
const CROSS_AT = 13;

export function Wires({ wires }: { readonly wires: readonly Wire[] }) {
  return (
    <svg className="control-wires" aria-hidden="true">
      {wires.map(({ path, look }, i) => (
        <g key={i} className={look}>
          <path d={linkOutline(path)} />
          {look === 'cut' ? <path className="cross" d={crossOn(path)} /> : null}
        </g>
      ))}
    </svg>
  );
}

function crossOn([from = { x: 0, y: 0 }, to = from]: LinkPath): string {
  const along = (a: number, b: number): number => a + Math.sign(b - a) * Math.min(CROSS_AT, Math.abs(b - a) / 2);
  return `M${along(from.x, to.x) - 4} ${along(from.y, to.y) - 4}l8 8m0 -8l-8 8`;
}
