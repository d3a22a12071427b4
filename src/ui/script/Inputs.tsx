import { useState } from 'react';
import { LESSON_LIMITS } from '../../lessons/script/parse-script.ts';
import { Icon } from '../components/Icon.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { type LocalizedText, inOneLanguage } from '../../engine/kernel/language.ts';

interface TextInputProps {
  readonly label: string;
  readonly text: LocalizedText;
  readonly placeholder?: string | undefined;
  /** Makes the input one line with this limit. */
  readonly maxChars?: number;
  readonly onChange: (text: LocalizedText) => void;
}

/** Edits a text in the page's language. The edit replaces the translation, which would no longer say the same. */
export function TextInput({ label, text, placeholder = label, maxChars, onChange }: TextInputProps) {
  const shown = useLocalize()(text);
  const Element = maxChars === undefined ? 'textarea' : 'input';
  return (
    <Element
      className="script-input"
      aria-label={label}
      placeholder={placeholder}
      maxLength={maxChars ?? LESSON_LIMITS.textChars}
      value={shown}
      onChange={({ currentTarget: { value } }) => onChange(inOneLanguage(value))}
    />
  );
}

interface ValueInputProps {
  readonly label: string;
  readonly value: string;
  /** The values to choose from, with their texts. Without them, the value is typed. */
  readonly options?: readonly (readonly [value: string, text: string])[] | undefined;
  /** Applies a value, or returns why it is not valid. */
  readonly onCommit: (value: string) => string | void;
}

/** A labelled value. A typed one applies on Enter or on leaving the field, because half of it would replay the run. */
export function ValueInput({ label, value, options, onCommit }: ValueInputProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const commit = (next: string): void => {
    const reason = next === value ? null : (onCommit(next) ?? null);
    setError(reason);
    if (reason === null) setTyped(null);
  };
  return (
    <label className="script-value">
      <span>{label}</span>
      {options === undefined ? (
        <input
          className="script-input"
          value={typed ?? value}
          aria-invalid={error !== null}
          onChange={(event) => setTyped(event.currentTarget.value)}
          onBlur={(event) => commit(event.currentTarget.value)}
          onKeyDown={(event) =>
            event.key === 'Enter' && !event.nativeEvent.isComposing ? commit(event.currentTarget.value) : undefined
          }
        />
      ) : (
        <select className="script-input" value={value} onChange={(event) => commit(event.currentTarget.value)}>
          {(options.some(([one]) => one === value) ? options : [[value, value], ...options]).map(([one, text]) => (
            <option key={one} value={one}>
              {text}
            </option>
          ))}
        </select>
      )}
      {error === null ? null : (
        <small className="script-problem" role="alert">
          {error}
        </small>
      )}
    </label>
  );
}

export function CheckInput({
  label,
  isOn,
  onChange,
}: {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  return (
    <label className="script-check">
      <input type="checkbox" checked={isOn} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  );
}

export function PlusButton({
  text,
  label = text,
  isOff = false,
  onPress,
}: {
  readonly text: string;
  readonly label?: string;
  readonly isOff?: boolean;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" className="btn script-add" aria-label={label} disabled={isOff} onClick={onPress}>
      <Icon name="plus" size={11} />
      {text}
    </button>
  );
}
