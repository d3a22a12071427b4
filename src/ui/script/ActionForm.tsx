import { leavesOf, updateAt } from '../../lessons/authoring/paths.ts';
import type { ActionStep } from '../../lessons/format/lesson.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { machineLabel, actionLabel } from '../lessons/task-actions.ts';
import { ValueInput } from './Inputs.tsx';
import { hostsOf } from './slot-options.ts';

const PROCESS_COMMANDS = ['killProcess', 'stopProcess', 'pauseProcess', 'resumeProcess', 'powerOff', 'start'] as const;

/** Edits the values of a step's commands. */
export function ActionForm({
  step,
  onChange,
}: {
  readonly step: ActionStep;
  readonly onChange: (step: ActionStep) => void;
}) {
  const strings = usePanelStrings();
  const { view } = usePage().playground.store.getState();
  const { servers } = view.run;
  const machines = hostsOf(view).map((host) => [host, machineLabel(servers, strings, host)] as const);
  const details = Object.entries(strings.script.actions.details).map(
    ([name, label]) => [name, label.replace(/^(?!ms )./, (first) => first.toUpperCase())] as const,
  );
  const labels: Readonly<Record<string, string>> = { ...Object.fromEntries(details), ...strings.script.slots };
  const replace = (index: number, command: unknown): string | void => {
    const parsed = parseCommand(command);
    return parsed.ok
      ? onChange({ ...step, commands: step.commands.with(index, parsed.value) })
      : `${parsed.path}: ${parsed.reason}`;
  };
  return step.commands.map((command, i) => (
    <div key={i} className="script-row wraps">
      {'machine' in command && PROCESS_COMMANDS.some((type) => type === command.type) ? (
        <ValueInput
          label={strings.script.action}
          value={command.type}
          options={PROCESS_COMMANDS.map((type) => [
            type,
            actionLabel(servers, strings, { type, machine: command.machine }),
          ])}
          onCommit={(type) => replace(i, { type, machine: command.machine })}
        />
      ) : null}
      {leavesOf(command).map(({ path, value }) => {
        const name = path.findLast((key) => Number.isNaN(Number(key))) ?? '';
        const isMachine = ['machine', 'client', 'from'].includes(name) || (name === 'to' && 'from' in command);
        return name === 'type' ? null : (
          <ValueInput
            key={path.join()}
            label={Object.hasOwn(labels, name) ? (labels[name] ?? name) : name}
            value={String(value ?? '')}
            options={isMachine ? machines : undefined}
            onCommit={(typed) => {
              const readings = readingsOf(typed).map((one) => updateAt(command, path, () => one));
              return replace(i, readings.find((one) => parseCommand(one).ok) ?? readings.at(-1));
            }}
          />
        );
      })}
    </div>
  ));
}

/** Returns the values that a typed text can stand for. The first one that the command accepts is meant. */
function readingsOf(typed: string): readonly unknown[] {
  if (typed === '') return [null, typed];
  if (typed === 'true' || typed === 'false') return [typed, typed === 'true'];
  return Number.isNaN(Number(typed)) ? [typed] : [typed, Number(typed)];
}
