import { useEffect, useId, useRef, useState } from 'react';
import type { SentCommands } from './sent.ts';

interface StepSliderProps {
  readonly label: string;
  readonly value: number;
  /** The steps in ascending order. A current value that is not among them is inserted. */
  readonly steps: readonly number[];
  readonly format?: (value: number) => string;
  readonly hint?: string;
  /** True if the slider represents several different values, so that choosing `value` still changes some. */
  readonly isMixed?: boolean;
  readonly onChange: (value: number) => SentCommands;
}

/** The debounce delay before a value is committed. */
export const DEBOUNCE_MS = 350;

/**
 * A slider over discrete steps. It commits on release, on blur or after a pause between keys, so commands keep the order of the
 * user's actions. An unchanged value is not committed, and a rejected one is reverted.
 */
export function StepSlider({ label, value, steps, format = String, hint, isMixed = false, onChange }: StepSliderProps) {
  const id = useId();
  const [moved, setMoved] = useState<number | null>(null);
  const all = steps.includes(value) ? steps : [...steps, value].toSorted((a, b) => a - b);
  const shown = moved ?? value;
  const debounce = useRef<{ readonly timer: number | undefined; readonly submit: () => void } | null>(null);
  const isHeld = useRef(false);
  const settle = (): void => {
    isHeld.current = false;
    const pending = debounce.current;
    debounce.current = null;
    window.clearTimeout(pending?.timer);
    pending?.submit();
  };
  /** The run's value, and any value committed since. */
  const committed = useRef<{ readonly value: number; readonly submitted: number | null }>({ value, submitted: null });
  const submit = (next: number): void => {
    const { value: runValue, submitted: entry } = committed.current;
    if (next === (entry ?? (isMixed ? null : runValue))) return setMoved(entry);
    committed.current = { value: runValue, submitted: next };
    void onChange(next).isTaken.then((isTaken) => {
      if (isTaken || committed.current.submitted !== next) return;
      committed.current = { value: committed.current.value, submitted: null };
      if (debounce.current === null) setMoved(null);
    });
  };
  // The timer captures the current `onChange`, because the user may select another client before it fires.
  const move = (next: number): void => {
    setMoved(next);
    window.clearTimeout(debounce.current?.timer);
    debounce.current = {
      timer: isHeld.current ? undefined : window.setTimeout(settle, DEBOUNCE_MS),
      submit: () => submit(next),
    };
  };
  // Show the run's new value, unless the user has moved the slider since.
  useEffect(() => {
    committed.current = { value, submitted: null };
    if (debounce.current === null) setMoved(null);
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
        onPointerDown={() => (isHeld.current = true)}
        onPointerUp={settle}
        onPointerCancel={settle}
        onTouchEnd={settle}
        onBlur={settle}
      />
    </div>
  );
}
