import { timedSteps } from '../../app/script/editor-state.ts';
import type { Command } from '../../engine/world/command.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import { LESSON_LIMITS } from '../../lessons/script/parse-script.ts';
import type { View } from '../../projection/view.ts';
import { Icon } from '../components/Icon.tsx';
import { ActionMenu } from '../components/ActionMenu.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { actionLabel } from '../lessons/task-actions.ts';
import { machineActions } from '../menus/machine-actions.ts';
import { sendCommands } from '../menus/use-send.ts';
import { PlusButton } from './Inputs.tsx';
import { hostsOf } from './slot-options.ts';
import { useEditor } from './use-editor.ts';

/** The buttons that add a step at the displayed time. */
export function AddStep() {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const { script, lessons } = strings;
  const state = useEditor();
  // The run plays on behind the open menu, which renders again only when its actions change.
  usePlayground((now) => JSON.stringify(commonActions(now.view)));
  const { view } = playground.store.getState();
  const steps = timedSteps(state);
  const isFull = steps.length >= LESSON_LIMITS.steps;
  const add = (kind: 'caption' | 'question'): void => {
    const common = { at: {}, text: NO_TEXT };
    void state.editor.addStep(
      kind === 'caption'
        ? { kind, ...common, pauses: true }
        : { kind, ...common, answers: [NO_TEXT, NO_TEXT], correct: 0 },
    );
  };
  const actions = commonActions(view)
    .flat()
    .map((command) => ({
      text:
        command.type === 'produce'
          ? script.send(command.value ?? '', command.topic)
          : actionLabel(view.run.servers, strings, command),
      press: () => sendCommands(playground, [command]),
    }));
  return (
    <div className="script-row script-adds">
      <ActionMenu className="btn script-add" label={script.addStep(script.action)} actions={actions}>
        <Icon name="plus" size={11} />
        {script.action}
      </ActionMenu>
      {(['caption', 'question'] as const).map((kind) => (
        <PlusButton
          key={kind}
          text={lessons[kind]}
          label={script.addStep(lessons[kind])}
          isOff={isFull}
          onPress={() => add(kind)}
        />
      ))}
    </div>
  );
}

/** Returns a message to send, and a kill or restart of each machine. Editing the step offers the variations. */
function commonActions(view: View): readonly (readonly Command[])[] {
  return [
    ...view.producers
      .slice(0, 1)
      .map(({ name, topic }): readonly Command[] => [
        { type: 'produce', client: name, topic, partition: null, key: null, value: 'hello' },
      ]),
    ...hostsOf(view)
      .flatMap((host) => machineActions(view, host).map(({ commands }) => commands))
      .filter(
        (commands) => commands.length === 1 && commands.every(({ type }) => type === 'killProcess' || type === 'start'),
      ),
  ];
}
