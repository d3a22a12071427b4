import { useState } from 'react';
import { focusPartition } from '../../app/store/selectors.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Field, Modal } from '../components/Modal.tsx';
import { Progress } from '../commands/Progress.tsx';
import {
  alterCommand,
  CHOICES,
  otherLines,
  parseLines,
  SHOWN_CONFIGS,
  valueWithoutOverride,
  type ShownConfig,
  type TopicSettings,
} from '../../projection/topics/topic-settings.ts';
import { useCommand } from '../commands/use-command.ts';

/** Edits the config overrides of the focused topic. */
export function TopicSettingsDialog() {
  const { playground } = usePage();
  const strings = useStrings();
  const topic = usePlayground((state) => focusPartition(state)?.topic ?? '');
  const [before] = useState<TopicSettings>(
    () => playground.store.getState().view.topics.find((row) => row.topic === topic)?.configs ?? {},
  );
  const [form, setForm] = useState<TopicSettings>(() =>
    Object.fromEntries(SHOWN_CONFIGS.map((name) => [name, before[name] ?? ''])),
  );
  const [lines, setLines] = useState(() => otherLines(before));
  const { progress, give } = useCommand('byKafka');
  const submit = (): void => {
    const command = alterCommand(topic, before, { ...form, ...parseLines(lines) });
    if (command === null) setUiState(playground.store, { dialog: null });
    else give(command);
  };
  return (
    <Modal
      help="learn/faults"
      title={strings.dialog.settingsOf(topic)}
      submit={strings.dialog.apply}
      disabled={progress.step === 'waiting' || topic === ''}
      onSubmit={submit}
    >
      <p className="note">{strings.dialog.settingsNote}</p>
      <div className="field-row">
        {SHOWN_CONFIGS.map((name) => (
          <Field key={name} label={name} hint={strings.dialog.settingHints[name]}>
            <Value
              name={name}
              value={form[name] ?? ''}
              onChange={(value) => setForm((old) => ({ ...old, [name]: value }))}
            />
          </Field>
        ))}
      </div>
      <Field label={strings.dialog.otherSettings} hint={strings.dialog.otherSettingsHint}>
        <textarea
          className="mono"
          rows={2}
          value={lines}
          spellCheck={false}
          onChange={(event) => setLines(event.currentTarget.value)}
        />
      </Field>
      <Progress progress={progress} />
    </Modal>
  );
}

interface ValueProps {
  readonly name: ShownConfig;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Value({ name, value, onChange }: ValueProps) {
  const inherited = usePlayground((state) => valueWithoutOverride(name, state.view.configs));
  const choices = CHOICES[name];
  if (choices === undefined) {
    return (
      <input
        className="mono"
        value={value}
        placeholder={inherited}
        spellCheck={false}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
    );
  }
  return (
    <select value={value} onChange={(event) => onChange(event.currentTarget.value)}>
      <option value="">{`(${inherited})`}</option>
      {choices.map((choice) => (
        <option key={choice} value={choice}>
          {choice}
        </option>
      ))}
    </select>
  );
}

/** Deletes the focused partition's records below an offset. */
export function DeleteRecordsDialog() {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const [beforeOffset, setBeforeOffset] = useState('-1');
  const { progress, give } = useCommand('byKafka');
  const submit = (): void => {
    if (partition !== null)
      give({
        type: 'deleteRecords',
        topic: partition.topic,
        partition: partition.partition,
        beforeOffset: Number(beforeOffset),
      });
  };
  return (
    <Modal
      help="learn/faults"
      title={strings.dialog.deleteRecordsOf(partition?.key ?? '')}
      submit={strings.dialog.deleteRecords}
      disabled={progress.step === 'waiting' || partition === null || beforeOffset === ''}
      onSubmit={submit}
    >
      <Field label={strings.dialog.beforeOffset} hint={strings.dialog.beforeOffsetHint}>
        <input
          autoFocus
          type="number"
          min={-1}
          value={beforeOffset}
          onChange={(event) => setBeforeOffset(event.currentTarget.value)}
        />
      </Field>
      <Progress progress={progress} />
    </Modal>
  );
}
