import { Popover } from '@base-ui/react/popover';
import { propertiesOf } from '../../lessons/code/exercise-code.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { CodePopup } from './CodePopup.tsx';
import { useExercise, useExerciseState } from './use-exercise.ts';

/** Shows the configs that the program passes to its clients, including those that the learner cannot change. */
export function AllConfigs() {
  const strings = usePanelStrings().code.editor;
  const { exercise } = useExercise();
  const code = useExerciseState((state) => state.code);
  return (
    <Popover.Root>
      <Popover.Trigger className="btn ghost code-all-configs" aria-label={strings.configs}>
        <Icon name="gear" size={13} />
        <span>{strings.configs}</span>
      </Popover.Trigger>
      <CodePopup title={strings.configs}>
        {propertiesOf(exercise, code).map(({ variable, configs }) => (
          <pre key={variable} lang="en" translate="no">
            <b>{variable}</b>
            {Object.entries(configs).map(([name, value]) => `\n${name}=${value}`)}
          </pre>
        ))}
        <p className="code-aside">{strings.otherConfigs}</p>
      </CodePopup>
    </Popover.Root>
  );
}
