import type { Goal } from '../../lessons/format/lesson.ts';
import {
  CONDITIONS,
  CONDITION_KINDS,
  ownGoalOf,
  conditionsOf,
  type Condition,
  clauseOf,
  slotWords,
} from '../../lessons/script/goal-conditions.ts';
import { slotNamesIn, type SlotName } from '../../lessons/script/slots.ts';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { ValueInput, PlusButton } from './Inputs.tsx';
import { hostsOf, optionsOf, completed } from './slot-options.ts';
import { LessonTextInput } from './LessonTextInput.tsx';

const MAX_CONDITIONS = 4;

/** Edits a goal with menus. `onChange` gets null when the goal is deleted. */
export function GoalForm({
  goal,
  number,
  onChange,
}: {
  readonly goal: Goal;
  readonly number: number;
  readonly onChange: (goal: Goal | null) => void;
}) {
  const { script } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const conditions = conditionsOf(goal);
  const label = `${script.goal} ${number}`;
  const change = (changed: readonly Condition[]): void =>
    onChange(changed.length === 0 ? null : ownGoalOf(changed, language));
  return (
    <div className="script-goal" role="group" aria-label={label}>
      <LessonTextInput place={`task.goals[${number - 1}]`} />
      {conditions === null ? (
        <div className="script-row">
          <small className="dim spacer">{script.keptAsText}</small>
          <IconButton
            icon="trash"
            size="small"
            className="ghost"
            label={script.remove}
            onPress={() => onChange(null)}
          />
        </div>
      ) : (
        <>
          {conditions.map((condition, i) => (
            <ConditionForm
              key={i}
              label={i === 0 ? script.condition : script.and}
              condition={condition}
              onChange={(changed) =>
                change(changed === null ? conditions.toSpliced(i, 1) : conditions.with(i, changed))
              }
            />
          ))}
          <PlusButton
            text={script.addCondition}
            isOff={conditions.length >= MAX_CONDITIONS}
            onPress={() => change([...conditions, { kind: 'noneLost' }])}
          />
        </>
      )}
    </div>
  );
}

function ConditionForm({
  label,
  condition,
  onChange,
}: {
  readonly label: string;
  readonly condition: Condition;
  readonly onChange: (condition: Condition | null) => void;
}) {
  const { script } = usePanelStrings();
  const inLanguage = useLocalize();
  // The view changes on every frame, and the menus only when something is added or removed.
  usePlayground(({ view }) => `${hostsOf(view).length} ${view.partitions.length}`);
  const { view } = usePage().playground.store.getState();
  const kinds = CONDITION_KINDS.flatMap((kind) =>
    kind === condition.kind ? condition : (completed(view, { ...condition, kind }) ?? []),
  );
  const fill = (slot: SlotName, typed: string): string | void => {
    const isNumber = slot === 'broker' || slot === 'count';
    if (isNumber && !/^\d{1,10}$/.test(typed)) return script.badNumber;
    const changed = { ...condition, [slot]: isNumber ? Number(typed) : typed.slice(0, 60) };
    return onChange(completed(view, changed) ?? changed);
  };
  return (
    <>
      <div className="script-row">
        <ValueInput
          label={label}
          value={condition.kind}
          options={kinds.map((one) => [one.kind, inLanguage(clauseOf(one))])}
          onCommit={(kind) => onChange(kinds.find((one) => one.kind === kind) ?? condition)}
        />
        <IconButton icon="trash" size="small" className="ghost" label={script.remove} onPress={() => onChange(null)} />
      </div>
      <div className="script-row wraps">
        {slotNamesIn(CONDITIONS[condition.kind]).map((slot) => (
          <ValueInput
            key={slot}
            label={script.slots[slot]}
            value={String(condition[slot])}
            options={optionsOf(view, condition, slot)?.map((one) => [String(one), inLanguage(slotWords(slot, one))])}
            onCommit={(typed) => fill(slot, typed.trim())}
          />
        ))}
      </div>
    </>
  );
}
