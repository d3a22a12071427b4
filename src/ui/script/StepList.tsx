import { useEffect, useRef } from 'react';
import { timedSteps, type EditorState } from '../../app/script/editor-state.ts';
import type { ScriptStep } from '../../lessons/format/lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { narrateAction } from '../lessons/describe-action.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { hasBlankText } from './explain-findings.ts';
import { StepForm } from './StepForm.tsx';
import { useEditor } from './use-editor.ts';
import { useEventText } from './use-event-text.ts';
import { removeStep } from '../../lessons/script/edit-script.ts';
import { MAX_WAIT_S } from '../../scenario/format/cue.ts';

const ICONS = { action: 'bolt', caption: 'caption', question: 'info' } as const;

/** Lists the steps as sentences. Selecting one moves the run to it. */
export function StepList() {
  const { script } = usePanelStrings();
  const state = useEditor();
  const steps = timedSteps(state);
  const current = usePlayground(({ view }) => steps.findLastIndex(({ atUs }) => atUs !== null && atUs <= view.nowUs));
  const list = useRef<HTMLOListElement>(null);
  const inView = state.editing ?? current;
  useEffect(() => {
    list.current?.children[inView + 1]?.scrollIntoView({ block: 'nearest' });
  }, [inView]);
  return (
    <ol ref={list} className="script-steps" aria-label={script.steps}>
      <li aria-current={current === -1 ? 'step' : undefined}>
        <button type="button" className="script-sentence dim" onClick={() => state.editor.select(-1, false)}>
          <time>{clockText(state.run.momentUs, 'seconds')}</time>
          <Icon name="play" size={13} />
          {script.start}
        </button>
      </li>
      {steps.map(({ step, atUs }, i) => (
        // The form keeps its identity, and so the keyboard focus, when its step moves.
        <li
          key={i === state.editing ? `form ${state.formId}` : i}
          className={i === state.editing ? 'editing' : undefined}
          aria-current={i === current ? 'step' : undefined}
        >
          <StepRow step={step} atUs={atUs} index={i} />
        </li>
      ))}
    </ol>
  );
}

function StepRow({
  step,
  atUs,
  index,
}: {
  readonly step: ScriptStep;
  readonly atUs: number | null;
  readonly index: number;
}) {
  const strings = usePanelStrings();
  const { script } = strings;
  const inLanguage = useLocalize();
  const servers = usePlayground(({ view }) => view.run.servers);
  const state = useEditor();
  const { editor } = state;
  const isEditing = state.editing === index;
  const when = useEventText()(step.at);
  const problem = problemOf(state, step, script);
  return (
    <>
      <button type="button" className="script-sentence" onClick={() => editor.select(index, isEditing)}>
        <time>{atUs === null ? '–' : clockText(atUs, 'seconds')}</time>
        <Icon name={ICONS[step.kind]} size={14} />
        <span>
          {when === null ? null : <b>{script.whenEvent(when)}</b>}
          {step.kind === 'action' ? (
            <b>{narrateAction(servers, strings, step.commands)}</b>
          ) : isEditing ? (
            when === null ? (
              <b>{strings.lessons[step.kind]}</b>
            ) : null
          ) : step.kind === 'question' ? (
            <b>{script.ask(inLanguage(step.text))}</b>
          ) : (
            `“${inLanguage(step.text)}”`
          )}
        </span>
      </button>
      {isEditing ? (
        <span />
      ) : (
        <IconButton
          icon="pencil"
          size="small"
          className="ghost"
          label={script.edit}
          onPress={() => editor.select(index, true)}
        />
      )}
      <IconButton
        icon="trash"
        size="small"
        className="ghost"
        label={script.remove}
        onPress={() => editor.editSteps(removeStep(timedSteps(state), index))}
      />
      {step.kind === 'question' && !isEditing ? (
        <ul className="script-answers">
          {step.answers.map((answer, i) => (
            <li key={i}>
              {inLanguage(answer)} {i === step.correct ? <b>{script.correct}</b> : null}
            </li>
          ))}
        </ul>
      ) : null}
      {problem === null || (isEditing && problem === script.blank) ? null : (
        <p className="script-problem" role="status">
          {problem}
        </p>
      )}
      {isEditing ? <StepForm step={step} index={index} /> : null}
    </>
  );
}

function problemOf(
  { outcomes, survey }: EditorState,
  step: ScriptStep,
  strings: PanelDictionary['script'],
): string | null {
  const outcome = outcomes.get(step.at);
  if (outcome?.ok === false)
    return outcome.rejection === null ? strings.neverHappens(MAX_WAIT_S) : strings.rejected(outcome.rejection);
  if (step.kind !== 'action') return hasBlankText(step) ? strings.blank : null;
  const error = survey.errors.find(({ atUs }) => atUs === outcome?.atUs);
  return error === undefined ? null : strings.kafkaError(error.message);
}
