import { CLASS_SEEDS } from '../../lessons/lesson-link.ts';
import type { Dictionary } from '../i18n/en.ts';

interface SeedChoiceProps {
  readonly words: Dictionary['lessons'];
  /** What it is called to choose no other seed. */
  readonly unchanged: string;
  readonly seed: number | null;
  readonly onChange: (seed: number | null) => void;
}

/** The seed that links for a class carry: the same lesson, another run. */
export function SeedChoice({ words, unchanged, seed, onChange }: SeedChoiceProps) {
  return (
    <label className="field lesson-seed">
      {words.classSeed}
      <select
        value={seed ?? ''}
        onChange={({ currentTarget: { value } }) => onChange(value === '' ? null : Number(value))}
      >
        <option value="">{unchanged}</option>
        {CLASS_SEEDS.map((one) => (
          <option key={one} value={one}>
            {words.seed(one)}
          </option>
        ))}
      </select>
    </label>
  );
}
