import type { CSSProperties } from 'react';
import { usePlayground } from '../../context/playground-context.tsx';

interface CountdownProps {
  readonly untilUs: number;
  /** The whole wait, of which the ring shows the rest. Without this, there is no ring. */
  readonly totalUs?: number | undefined;
  readonly text: (leftUs: number) => string;
}

/** Counts down to a time. It is rendered at most ten times in a virtual second. */
export function Countdown({ untilUs, totalUs, text }: CountdownProps) {
  const leftUs = usePlayground(({ view }) => {
    const exactUs = Math.max(0, untilUs - view.nowUs);
    const stepUs = (totalUs ?? exactUs) < 100_000 ? 1000 : 100_000;
    return Math.min(totalUs ?? Infinity, Math.ceil(exactUs / stepUs) * stepUs);
  });
  return (
    <span className="producer-countdown" role="timer">
      {text(leftUs)}
      {totalUs === undefined ? null : <i style={{ '--left': leftUs / Math.max(1, totalUs) } as CSSProperties} />}
    </span>
  );
}
