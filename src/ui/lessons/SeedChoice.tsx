import { CLASS_SEEDS } from '../../lessons/lesson-link.ts';
import type { Dictionary } from '../i18n/en.ts';

interface SeedChoiceProps {
  readonly strings: Dictionary['lessons'];
  /** The label of the option that keeps the default seed. */
  readonly unchanged: string;
  readonly seed: number | null;
  readonly onChange: (seed: number | null) => void;
}

/** Selects the seed for class links, which gives the same lesson a different run. */
export function SeedChoice({ strings, unchanged, seed, onChange }: SeedChoiceProps) {
  return (
    <label className="field lesson-seed">
      {strings.classSeed}
      <select
        value={seed ?? ''}
        onChange={({ currentTarget: { value } }) => onChange(value === '' ? null : Number(value))}
      >
        <option value="">{unchanged}</option>
        {CLASS_SEEDS.map((one) => (
          <option key={one} value={one}>
            {strings.seed(one)}
          </option>
        ))}
      </select>
    </label>
  );
}
