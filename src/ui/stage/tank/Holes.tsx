import type { HolesView, ReplicaView } from '../../../projection/view.ts';

/** Returns the number of offsets below `end` that no longer have a record. */
function holesBelow(replica: Pick<ReplicaView, 'holes' | 'logEndOffset'>, end: number): number {
  let above = 0;
  for (const hole of replica.holes.newest) above += Math.max(0, hole.end - Math.max(hole.from, end));
  return replica.holes.count - above;
}

export function isHole(holes: HolesView, offset: number): boolean {
  return holes.newest.some((hole) => offset >= hole.from && offset < hole.end);
}

interface HoleMarkProps {
  /** The centre of the row. */
  readonly x: number;
  readonly y: number;
  readonly color: string;
  /** A narrow tank fits only one dot. */
  readonly dots: 1 | 3;
}

const APART = 5;

/** Draws an ellipsis in place of a removed record, so it does not rely on colour. */
export function HoleMark({ x, y, color, dots }: HoleMarkProps) {
  const places = dots === 1 ? [0] : [-APART, 0, APART];
  return (
    <g fill={color}>
      {places.map((place) => (
        <circle key={place} cx={x + place} cy={y} r={1.2} />
      ))}
    </g>
  );
}

/** Returns `0–44`, or `0⋯44` if compaction has removed some of the records. `end` is exclusive. */
export function rangeText(replica: ReplicaView, first: number, end: number): string {
  if (end - first === 1) return String(first);
  return `${first}${holesBelow(replica, end) > holesBelow(replica, first) ? '⋯' : '–'}${end - 1}`;
}
