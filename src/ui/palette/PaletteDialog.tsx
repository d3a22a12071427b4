import { useId } from 'react';
import { useStore } from 'zustand';
import { applyCompletion } from '../../kafka-tools/commands/complete-line.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { useOpenDialog, dismissHandlers } from '../components/open-dialog.ts';
import { ActionList, optionId } from './ActionList.tsx';
import { terminal } from './terminal.ts';
import { TerminalLines } from './TerminalLines.tsx';
import { usePalette, type PaletteState } from './use-palette.ts';
import '../theme/palette.css';

/**
 * The command palette, which finds any action by name and runs Kafka's command line tools. It appears below the stage,
 * so that effects stay visible.
 */
export function PaletteDialog() {
  const strings = useStrings();
  const id = useId();
  const dialog = useOpenDialog();
  const isPast = usePlayground((state) => state.time.standing === 'history');
  const palette = usePalette();
  const { text, isLine, hasRun, completions, close } = palette;
  const complete = (word: string): void => {
    palette.write(applyCompletion(text, word));
    dialog.current?.querySelector('input')?.focus();
  };
  return (
    <dialog
      ref={dialog}
      className={hasRun ? 'palette console' : 'palette'}
      aria-label={strings.palette.title}
      {...dismissHandlers(close)}
    >
      <div className="palette-box">
        <Field id={id} palette={palette} />
        {isPast ? (
          <p className="palette-past">{strings.palette.inPast}</p>
        ) : (
          <p className="palette-hint">{isLine ? strings.palette.lineHint : strings.palette.actionHint}</p>
        )}
        {completions.length === 0 || (hasRun && text === '') ? null : (
          <div className="completions" role="group" aria-label={strings.palette.completions}>
            {completions.slice(0, 12).map((word) => (
              <button key={word} type="button" onClick={() => complete(word)}>
                {word}
              </button>
            ))}
          </div>
        )}
        {isLine ? (
          <TerminalLines id={id} />
        ) : (
          <ActionList id={id} actions={palette.found} chosen={palette.chosen} onPress={palette.press} />
        )}
        <button
          type="button"
          className="btn icon ghost palette-close"
          onClick={close}
          aria-label={strings.dialog.close}
        >
          <Icon name="cross" size={15} />
        </button>
      </div>
    </dialog>
  );
}

/** The palette's input. It keeps focus and refers to the active option by id. */
function Field({ id, palette }: { readonly id: string; readonly palette: PaletteState }) {
  const strings = useStrings();
  const isReading = useStore(terminal, (state) => state.reading !== null);
  const { text, isLine, found, chosen, write, onKeyDown } = palette;
  const asks = isReading ? strings.palette.record : strings.palette.find;
  return (
    <div className="palette-field">
      {isLine ? <span className="mono">{isReading ? '>' : '$'}</span> : <Icon name="search" size={16} />}
      <input
        className={isLine ? 'mono' : undefined}
        value={text}
        role="combobox"
        aria-label={asks}
        aria-expanded={!isLine}
        aria-controls={id}
        aria-autocomplete="list"
        aria-activedescendant={isLine || found.length === 0 ? undefined : optionId(id, chosen)}
        placeholder={asks}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onChange={(event) => write(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </div>
  );
}
