import { useEffect, useRef } from 'react';
import { timedSteps } from '../../app/script/editor-state.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { ScriptStep, QuestionStep, StepTime } from '../../lessons/format/lesson.ts';
import { atTime, insertStep, swapSteps, waitsForEvent, isDelay, removeStep } from '../../lessons/script/edit-script.ts';
import { LESSON_LIMITS } from '../../lessons/script/parse-script.ts';
import { keyOfEvent, firstAfterEachStep } from '../../lessons/script/run-events.ts';
import { LINK_LIMITS } from '../../scenario/links/shared-run.ts';
import { IconButton } from '../components/IconButton.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { ActionForm } from './ActionForm.tsx';
import { LookForm } from './LookForm.tsx';
import { TextInput, ValueInput, CheckInput, PlusButton } from './Inputs.tsx';
import { useEditor } from './use-editor.ts';
import { useEventText } from './use-event-text.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { MAX_WAIT_S } from '../../scenario/format/cue.ts';

interface StepFormProps {
  readonly step: ScriptStep;
  readonly index: number;
}

/** Edits one step. Every change applies at once. */
export function StepForm({ step, index }: StepFormProps) {
  const { script, lessons } = usePanelStrings();
  const state = useEditor();
  const { editor, draft } = state;
  const steps = timedSteps(state);
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>('textarea, select')?.focus(), []);
  const change = (changed: ScriptStep, field?: string): void =>
    editor.edit(
      { ...draft, script: (draft.script ?? []).with(index, changed) },
      field === undefined ? undefined : `${index} ${field}`,
    );
  const changeAndShow = (changed: ScriptStep): void =>
    editor.editSteps(steps.with(index, { step: changed, atUs: steps[index]?.atUs ?? null }), changed);
  const move = (by: 1 | -1): void => {
    const swapped = swapSteps(steps, Math.min(index, index + by));
    editor.editSteps(swapped, swapped[index + by]?.step);
  };
  return (
    <div ref={form} className="script-form">
      {step.kind === 'action' ? (
        <ActionForm step={step} onChange={change} />
      ) : (
        <TextInput label={lessons[step.kind]} text={step.text} onChange={(text) => change({ ...step, text }, 'text')} />
      )}
      {step.kind === 'question' ? <AnswersForm step={step} onChange={change} /> : null}
      <TimeForm step={step} index={index} />
      {step.kind === 'action' ? null : <LookForm step={step} onChange={changeAndShow} />}
      {step.kind === 'caption' ? (
        <CheckInput
          label={script.pauses}
          isOn={step.pauses === true}
          onChange={(pauses) => change({ ...step, pauses })}
        />
      ) : null}
      <div className="script-row">
        <IconButton icon="up" label={script.up} isOff={index === 0} onPress={() => move(-1)} />
        <IconButton icon="down" label={script.down} isOff={index === steps.length - 1} onPress={() => move(1)} />
        <span className="spacer" />
        <button type="button" className="btn" onClick={() => editor.store.setState({ editing: null })}>
          {script.done}
        </button>
      </div>
    </div>
  );
}

/** Attaches a step to an event of the run, or gives it a time. Either may move it past other steps. */
function TimeForm({ step, index }: StepFormProps) {
  const { script } = usePanelStrings();
  const state = useEditor();
  const textOf = useEventText();
  const steps = timedSteps(state);
  const others = removeStep(steps, index);
  const ownUs =
    steps[index]?.atUs ?? Math.max((step.at.notBeforeMs ?? 0) * 1000, steps[index - 1]?.atUs ?? state.run.momentUs);
  // What follows an action may be its effect, so it cannot wait for that.
  const events = firstAfterEachStep(
    state.survey.events,
    others.map(({ atUs }) => atUs),
  ).filter(({ atUs }) => step.kind !== 'action' || atUs < ownUs);
  const moveTo = (at: StepTime, atUs: number): void => {
    const moved = { ...step, at: { ...at } };
    state.editor.editSteps(insertStep(others, moved, atUs), moved);
  };
  const choose = (value: string): void => {
    const { at, atUs } = events[Number(value)] ?? { at: atTime(ownUs), atUs: ownUs };
    moveTo(at, atUs);
  };
  const retime = (typed: string): string | void => {
    const seconds = /^\s*(\d+:){0,2}\d+([.,]\d+)?\s*$/.test(typed)
      ? typed
          .replace(',', '.')
          .split(':')
          .reduce((sum, part) => sum * 60 + Number(part), 0)
      : -1;
    const atUs = Math.round(seconds * 1_000_000);
    if (atUs <= state.run.momentUs - 1_000_000 || atUs >= LINK_LIMITS.momentUs) return script.badTime;
    return moveTo(atTime(atUs), atUs);
  };
  const { afterMs = 0, ...undelayed } = step.at;
  const delay = (typed: string): string | void => {
    const ms = Math.round(Number(typed.replace(',', '.')) * 1000);
    if (!(ms >= 0 && ms <= MAX_WAIT_S * 1000)) return script.badDelay(MAX_WAIT_S);
    // The step keeps its place, because behind a later step it would miss its event.
    const delayed = { ...step, at: ms === 0 ? undelayed : { ...undelayed, afterMs: ms } };
    return state.editor.editSteps(steps.with(index, { step: delayed, atUs: ownUs }), delayed);
  };
  const chosen = events.findLastIndex(({ at, atUs }) => keyOfEvent(at) === keyOfEvent(step.at) && atUs <= ownUs);
  return (
    <div className="script-row">
      <ValueInput
        label={script.when}
        value={chosen < 0 ? (textOf(undelayed) ?? (isDelay(step.at) ? script.afterPrevious : 'fixed')) : String(chosen)}
        options={[
          ['fixed', script.fixedTime],
          ...events.map(({ at, atUs }, i) => [String(i), `${clockText(atUs, 'seconds')} ${textOf(at)}`] as const),
        ]}
        onCommit={choose}
      />
      {waitsForEvent(step.at) || isDelay(step.at) ? (
        <ValueInput key="delay" label={script.delay} value={String(Math.round(afterMs) / 1000)} onCommit={delay} />
      ) : (
        <ValueInput label={script.clock} value={clockText(ownUs, 'tenths')} onCommit={retime} />
      )}
    </div>
  );
}

function AnswersForm({
  step,
  onChange,
}: {
  readonly step: QuestionStep;
  readonly onChange: (step: QuestionStep, field?: string) => void;
}) {
  const { script } = usePanelStrings();
  const { answers, correct } = step;
  return (
    <>
      {answers.map((answer, i) => (
        <div key={i} className="script-row">
          <input
            type="radio"
            name="correct"
            aria-label={script.isCorrect(i + 1)}
            title={script.isCorrect(i + 1)}
            checked={i === correct}
            onChange={() => onChange({ ...step, correct: i })}
          />
          <TextInput
            label={script.answer(i + 1)}
            text={answer}
            maxChars={LESSON_LIMITS.textChars}
            onChange={(text) => onChange({ ...step, answers: answers.with(i, text) }, `answer ${i}`)}
          />
          {i === correct ? (
            <b className="script-correct">{script.correct}</b>
          ) : (
            <IconButton
              icon="trash"
              size="small"
              className="ghost"
              label={script.remove}
              isOff={answers.length <= 2}
              onPress={() =>
                onChange({ ...step, answers: answers.toSpliced(i, 1), correct: correct > i ? correct - 1 : correct })
              }
            />
          )}
        </div>
      ))}
      <PlusButton
        text={script.addAnswer}
        isOff={answers.length >= LESSON_LIMITS.answers}
        onPress={() => onChange({ ...step, answers: [...answers, NO_TEXT] })}
      />
      <TextInput
        label={script.explanation}
        text={step.explanation ?? NO_TEXT}
        onChange={(explanation) => onChange({ ...step, explanation }, 'explanation')}
      />
    </>
  );
}
