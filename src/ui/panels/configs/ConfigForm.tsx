import { useState, type FormEvent } from 'react';
import {
  alterConfigCommand,
  choicesOf,
  isSetHere,
  type ConfigRow,
  type ConfigSubject,
} from '../../../projection/configs/config-rows.ts';
import { Progress } from '../../commands/Progress.tsx';
import { useCommand } from '../../commands/use-command.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { useGuard } from '../../components/use-guard.ts';

interface ConfigFormProps {
  readonly row: ConfigRow;
  readonly subject: ConfigSubject;
  readonly onClose: () => void;
}

/** Edits one config. Kafka validates the value and errors are shown inline. */
export function ConfigForm({ row, subject, onClose }: ConfigFormProps) {
  const guard = useGuard();
  const strings = usePanelStrings();
  const [value, setValue] = useState(row.value ?? '');
  const { progress, give } = useCommand('byKafka', () => {
    onClose();
    return undefined;
  });
  const choices = choicesOf(row);
  const isWaiting = progress.step === 'waiting';
  const apply = (event: FormEvent): void => {
    event.preventDefault();
    give(alterConfigCommand(subject, row.name, value));
  };
  return (
    <form
      className="config-form"
      onSubmit={apply}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        event.currentTarget.closest('aside')?.focus({ preventScroll: true });
        onClose();
      }}
    >
      {choices === null ? (
        <input
          autoFocus
          className="mono"
          aria-label={strings.configs.newValue(row.name)}
          value={value}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(event) => setValue(event.currentTarget.value)}
        />
      ) : (
        <select
          autoFocus
          aria-label={strings.configs.newValue(row.name)}
          value={value}
          onChange={(event) => setValue(event.currentTarget.value)}
        >
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </select>
      )}
      <div className="config-buttons">
        <button
          type="submit"
          {...guard(alterConfigCommand(subject, row.name, value))}
          className="btn pri low"
          disabled={isWaiting}
        >
          {strings.configs.apply}
        </button>
        {isSetHere(row, subject) ? (
          <button
            type="button"
            className="btn low"
            disabled={isWaiting}
            {...guard(alterConfigCommand(subject, row.name, null))}
            onClick={() => give(alterConfigCommand(subject, row.name, null))}
          >
            {strings.configs.takeBack}
          </button>
        ) : null}
        <button type="button" className="btn low ghost" onClick={onClose}>
          {strings.dialog.cancel}
        </button>
      </div>
      {row.valid === null ? null : <small>{strings.configs.valid(row.valid)}</small>}
      <Progress progress={progress} />
    </form>
  );
}
