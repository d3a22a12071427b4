import type { KeyboardEvent } from 'react';

interface RadioSwitchProps<Name extends string> {
  readonly className: string;
  readonly label: string;
  readonly names: readonly Name[];
  readonly texts: Readonly<Record<Name, string>>;
  readonly chosen: Name | null;
  readonly onChoose: (name: Name) => void;
}

function chooseOther(event: KeyboardEvent<HTMLButtonElement>): void {
  if (!event.key.startsWith('Arrow')) return;
  event.preventDefault();
  const all = Array.from(event.currentTarget.parentElement?.querySelectorAll('button') ?? []);
  const step = event.key === 'ArrowLeft' || event.key === 'ArrowUp' ? -1 : 1;
  const other = all.at((all.indexOf(event.currentTarget) + step) % all.length);
  other?.focus();
  other?.click();
}

/** A switch between a few choices. It is one tab stop, and the arrow keys select another choice. */
export function RadioSwitch<Name extends string>({
  className,
  label,
  names,
  texts,
  chosen,
  onChoose,
}: RadioSwitchProps<Name>) {
  return (
    <div className={`seg ${className}`} role="radiogroup" aria-label={label}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          role="radio"
          aria-checked={chosen === name}
          tabIndex={(chosen ?? names[0]) === name ? 0 : -1}
          onKeyDown={chooseOther}
          onClick={() => onChoose(name)}
        >
          {texts[name]}
        </button>
      ))}
    </div>
  );
}
