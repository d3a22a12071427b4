import { useEffect, useId, useRef, useState } from 'react';
import type { Sent } from './sent.ts';

interface StepSliderProps {
  readonly label: string;
  readonly value: number;
  /** Ascending; a present value that is none of them stands between. */
  readonly steps: readonly number[];
  readonly format?: (value: number) => string;
  readonly hint?: string;
  /** It stands for several that differ: to choose `value` changes the others. */
  readonly isMixed?: boolean;
  readonly onChange: (value: number) => Sent;
}

/** How long the thumb has to rest before its value counts. */
export const REST_MS = 350;

/**
 * A slider over chosen values, so that a small step is small everywhere. Its value counts once it rests, is let go or is
 * left: commands are given in the order in which the reader acted. Where it comes to rest as it stood, nothing is told; a value that is refused goes back.
 */
export function StepSlider({ label, value, steps, format = String, hint, isMixed = false, onChange }: StepSliderProps) {
  const id = useId();
  const [moved, setMoved] = useState<number | null>(null);
  const all = steps.includes(value) ? steps : [...steps, value].toSorted((a, b) => a - b);
  const shown = moved ?? value;
  const resting = useRef<{ readonly timer: number; readonly tell: () => void } | null>(null);
  const settle = (): void => {
    const pending = resting.current;
    resting.current = null;
    window.clearTimeout(pending?.timer);
    pending?.tell();
  };
  /** What the run says, or has been told since. */
  const standing = useRef<{ readonly value: number; readonly told: number | null }>({ value, told: null });
  const tell = (next: number): void => {
    const { value: said, told } = standing.current;
    if (next === (told ?? (isMixed ? null : said))) return setMoved(told);
    standing.current = { value: said, told: next };
    void onChange(next).isTaken.then((isTaken) => {
      if (isTaken || standing.current.told !== next) return;
      standing.current = { value: standing.current.value, told: null };
      if (resting.current === null) setMoved(null);
    });
  };
  // The timer outlives the slider, and tells whom the slider was for: the reader may look at another client at once.
  const move = (next: number): void => {
    setMoved(next);
    window.clearTimeout(resting.current?.timer);
    resting.current = { timer: window.setTimeout(settle, REST_MS), tell: () => tell(next) };
  };
  // What the run says counts as soon as it says something else, unless the thumb has moved on since.
  useEffect(() => {
    standing.current = { value, told: null };
    if (resting.current === null) setMoved(null);
  }, [value]);
  return (
    <div className="step-slider" data-control={label} title={hint}>
      <label htmlFor={id}>{label}</label>
      <output htmlFor={id}>{format(shown)}</output>
      <input
        id={id}
        type="range"
        min={0}
        max={all.length - 1}
        step={1}
        value={all.includes(shown) ? all.indexOf(shown) : 0}
        aria-valuetext={format(shown)}
        onChange={(event) => move(all[Number(event.currentTarget.value)] ?? value)}
        onPointerUp={settle}
        onBlur={settle}
      />
    </div>
  );
}
