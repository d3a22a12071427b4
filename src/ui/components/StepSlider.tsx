import { useEffect, useId, useRef, useState } from 'react';
import type { Sent } from './sent.ts';

interface StepSliderProps {
  readonly label: string;
  readonly value: number;
  /** The steps in ascending order. A current value that is not among them is inserted. */
  readonly steps: readonly number[];
  readonly format?: (value: number) => string;
  readonly hint?: string;
  /** True if the slider represents several different values, so that choosing `value` still changes some. */
  readonly isMixed?: boolean;
  readonly onChange: (value: number) => Sent;
}

/** The debounce delay before a value is committed. */
export const REST_MS = 350;

/**
 * A slider over discrete steps. It commits after a pause, on release or on blur, so commands keep the order of the
 * user's actions. An unchanged value is not committed, and a rejected one is reverted.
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
  /** The run's value, and any value committed since. */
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
  // The timer captures the current `onChange`, because the user may select another client before it fires.
  const move = (next: number): void => {
    setMoved(next);
    window.clearTimeout(resting.current?.timer);
    resting.current = { timer: window.setTimeout(settle, REST_MS), tell: () => tell(next) };
  };
  // Show the run's new value, unless the user has moved the slider since.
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
