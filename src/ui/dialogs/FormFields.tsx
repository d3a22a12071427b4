import { useId } from 'react';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { type RunIntro, LINK_LIMITS } from '../../scenario/links/shared-run.ts';
import { Field } from '../components/Modal.tsx';

interface ChoiceProps<T> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly T[];
  readonly textOf?: (option: T) => string;
  readonly onChange: (value: T) => void;
}

/** A labelled row of mutually exclusive options. */
export function ChoiceField<T extends string | number>({
  label,
  value,
  options,
  textOf = String,
  onChange,
}: ChoiceProps<T>) {
  const id = useId();
  return (
    <div className="field choice-field">
      <span id={id}>{label}</span>
      <div className="seg" role="radiogroup" aria-labelledby={id}>
        {options.map((option) => (
          <button
            key={option}
            type="button"
            role="radio"
            aria-checked={option === value}
            onClick={() => onChange(option)}
          >
            {textOf(option)}
          </button>
        ))}
      </div>
    </div>
  );
}

interface CountProps {
  readonly label: string;
  /** NaN while the field is empty. */
  readonly value: number;
  readonly range: { readonly min: number; readonly max: number };
  readonly isInvalid: boolean;
  readonly onChange: (value: number) => void;
}

/** A number with minus and plus buttons. The keyboard uses the arrow keys instead, so Tab skips the buttons. */
export function CountField({ label, value, range: { min, max }, isInvalid, onChange }: CountProps) {
  const strings = useStrings().newCluster;
  const id = useId();
  const step = (by: number): void => onChange(Math.min(max, Math.max(min, Math.round(value || 0) + by)));
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <div className="stepper">
        <button
          type="button"
          tabIndex={-1}
          aria-label={strings.decrease(label)}
          disabled={value <= min}
          onClick={() => step(-1)}
        >
          <Icon name="minus" size={12} />
        </button>
        <input
          id={id}
          type="number"
          min={min}
          max={max}
          value={Number.isNaN(value) ? '' : value}
          aria-invalid={isInvalid}
          onChange={(event) => onChange(event.currentTarget.valueAsNumber)}
        />
        <button
          type="button"
          tabIndex={-1}
          aria-label={strings.increase(label)}
          disabled={value >= max}
          onClick={() => step(1)}
        >
          <Icon name="plus" size={12} />
        </button>
      </div>
    </div>
  );
}

interface IntroProps {
  readonly intro: RunIntro;
  readonly defaultTitle: string;
  readonly onChange: (intro: RunIntro) => void;
}

/** The title and note that a link opens with. */
export function IntroFields({ intro, defaultTitle, onChange }: IntroProps) {
  const strings = useStrings().sharing;
  return (
    <>
      <Field label={strings.linkTitle}>
        <input
          value={intro.title}
          placeholder={defaultTitle}
          maxLength={LINK_LIMITS.titleChars}
          autoComplete="off"
          onChange={(event) => onChange({ ...intro, title: event.currentTarget.value })}
        />
      </Field>
      <Field label={strings.note} hint={strings.noteHint}>
        <textarea
          value={intro.note}
          rows={2}
          maxLength={LINK_LIMITS.noteChars}
          onChange={(event) => onChange({ ...intro, note: event.currentTarget.value })}
        />
      </Field>
    </>
  );
}
