import { DEFAULT_INSTRUCTIONS, withGoals, withPar } from '../../lessons/authoring/edit-task.ts';
import { ACTION_KINDS } from '../../lessons/format/action-kinds.ts';
import { NO_TEXT, hasTask } from '../../lessons/format/lesson-json.ts';
import { ownGoalOf } from '../../lessons/script/goal-conditions.ts';
import { LESSON_LIMITS } from '../../lessons/script/parse-script.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { GoalForm } from './GoalForm.tsx';
import { CheckInput, PlusButton } from './Inputs.tsx';
import { completed } from './slot-options.ts';
import { RecordedSolution } from './Solution.tsx';
import { useEditor } from './use-editor.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { LessonTextInput } from './LessonTextInput.tsx';

/** Edits the goals and rules of the learner's task, and shows its solution. */
export function TaskForm() {
  const { store } = usePage().playground;
  const { script, teaching } = usePanelStrings();
  const { editor, draft } = useEditor();
  const { task } = draft;
  const { goals, allowed = ACTION_KINDS } = task;
  const language = usePlayground(({ preferences }) => preferences.language);
  const addGoal = (): void => {
    const goal = ownGoalOf([completed(store.getState().view, { kind: 'leader' }) ?? { kind: 'lost' }], language);
    editor.edit(withGoals(draft, [...goals, goal], inOneLanguage(script.firstInstructions)));
  };
  const withHints = { ...draft, task: { ...task, hints: [...task.hints, NO_TEXT, NO_TEXT].slice(0, 2) } };
  return (
    <section className="script-section" aria-label={script.goal}>
      <h3>
        <Icon name="flag" size={14} /> {script.goal} <small className="dim">{script.goalHint}</small>
      </h3>
      {hasTask(draft) ? <LessonTextInput place="task" placeholder={DEFAULT_INSTRUCTIONS[language]} /> : null}
      {goals.map((goal, i) => (
        <GoalForm
          key={i}
          goal={goal}
          number={i + 1}
          onChange={(changed) =>
            editor.edit(withGoals(draft, changed === null ? goals.toSpliced(i, 1) : goals.with(i, changed)))
          }
        />
      ))}
      <PlusButton text={script.addGoal} isOff={goals.length >= LESSON_LIMITS.goals} onPress={addGoal} />
      {goals.length > 1 ? (
        <CheckInput
          label={script.inOrder}
          isOn={task.inOrder === true}
          onChange={(inOrder) => editor.edit({ ...draft, task: { ...task, inOrder } })}
        />
      ) : null}
      {hasTask(draft) ? (
        <>
          <details>
            <summary>{`${teaching.allowed} (${allowed.length}/${ACTION_KINDS.length})`}</summary>
            {ACTION_KINDS.map((kind) => (
              <CheckInput
                key={kind}
                label={teaching.kinds[kind]}
                isOn={allowed.includes(kind)}
                onChange={(isOn) =>
                  editor.edit({
                    ...draft,
                    task: {
                      ...task,
                      allowed: ACTION_KINDS.filter((one) => (one === kind ? isOn : allowed.includes(one))),
                    },
                  })
                }
              />
            ))}
          </details>
          {withHints.task.hints.map((_, i) => (
            <LessonTextInput key={i} place={`task.hints[${i}]`} within={withHints} />
          ))}
          <RecordedSolution />
          <CheckInput
            label={script.hidesSolution}
            isOn={draft.hidesSolution === true}
            onChange={(hidesSolution) => editor.edit({ ...draft, hidesSolution })}
          />
          <small className="dim">{script.solutionIsReadable}</small>
          <CheckInput
            label={script.countsMoves}
            isOn={task.par !== undefined}
            onChange={(isOn) => editor.edit(withPar(draft, isOn))}
          />
        </>
      ) : null}
    </section>
  );
}
