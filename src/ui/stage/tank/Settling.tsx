import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { useFrame, usePage } from '../../context/playground-context.tsx';
import { settledShare } from '../motion/settle.ts';

/** A rise of the high watermark. */
export interface Rise {
  /** The offset at which the high watermark was. */
  readonly from: number;
  /** The rows by which the logs slide down. */
  readonly slidRows: number;
  readonly sinceUs: number;
}

interface SettlingProps {
  readonly x: number;
  readonly y: number;
  /** How far the group moves down to reach `y`. */
  readonly distance: number;
  readonly sinceUs: number;
  readonly children: ReactNode;
}

/** An SVG group that moves into place after an event. Its position is a function of virtual time. */
export function Settling({ x, y, distance, sinceUs, children }: SettlingProps) {
  const { store, session } = usePage().playground;
  const group = useRef<SVGGElement>(null);
  const placed = useRef('');
  const place = (nowUs: number): void => {
    const left = distance === 0 ? 0 : distance * (1 - settledShare(store.getState(), sinceUs, nowUs));
    const transform = `translate(${x} ${(y - left).toFixed(1)})`;
    if (transform !== placed.current) group.current?.setAttribute('transform', transform);
    placed.current = transform;
  };
  // React may draw between two frames, and the group must not appear at its destination first.
  useLayoutEffect(() => place(session.presentUs()));
  useFrame(place);
  return <g ref={group}>{children}</g>;
}
