import { configValue } from '../../lessons/code/exercise-code.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { useExercise, useExerciseState } from './use-exercise.ts';

/** Offers the values of the configs that the learner can change. */
export function ConfigChoices() {
  const { notSet } = usePanelStrings().code.editor;
  const session = useExercise();
  const code = useExerciseState((state) => state.code);
  const { exercise } = session;
  return exercise.configs.length === 0 ? null : (
    <div className="code-configs">
      {exercise.configs.map((choice) => (
        <label key={choice.name}>
          <code>{choice.name}</code>
          <select
            value={configValue(exercise, code, choice)}
            onChange={({ currentTarget: { value } }) =>
              session.edit({ ...code, configs: { ...code.configs, [choice.name]: value } })
            }
          >
            {choice.values.map((value) => (
              <option key={value} value={value}>
                {value === '' ? notSet : value}
              </option>
            ))}
          </select>
        </label>
      ))}
    </div>
  );
}
