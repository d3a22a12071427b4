interface ChoiceProps<Option extends string> {
  readonly label: string;
  readonly value: string;
  readonly options: readonly Option[];
  readonly textOf?: (option: Option) => string;
  readonly onPick: (option: Option) => void;
}

/** A segmented control for a few values. */
export function Choice<Option extends string>({ label, value, options, textOf, onPick }: ChoiceProps<Option>) {
  return (
    <div className="choice" data-control={label}>
      <span>{label}</span>
      <div className="seg" role="radiogroup" aria-label={label}>
        {options.map((option) => (
          <button
            key={option}
            type="button"
            role="radio"
            aria-checked={option === value}
            onClick={() => (option === value ? undefined : onPick(option))}
          >
            {textOf === undefined ? option : textOf(option)}
          </button>
        ))}
      </div>
    </div>
  );
}
