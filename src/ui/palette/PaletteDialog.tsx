import { useId } from 'react';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { useOpenDialog, dismissHandlers } from '../components/open-dialog.ts';
import { ActionList, optionId } from './ActionList.tsx';
import { usePalette, type PaletteState } from './use-palette.ts';
import '../theme/palette.css';

/** The command palette, which finds any action by name. It appears below the stage, so that effects stay visible. */
export function PaletteDialog() {
  const strings = useStrings();
  const id = useId();
  const dialog = useOpenDialog();
  const isPast = usePlayground((state) => state.time.mode === 'history');
  const palette = usePalette();
  const { close } = palette;
  return (
    <dialog ref={dialog} className="palette" aria-label={strings.palette.title} {...dismissHandlers(close)}>
      <div className="palette-box">
        <Field id={id} palette={palette} />
        {isPast ? (
          <p className="palette-past">{strings.palette.inPast}</p>
        ) : (
          <p className="palette-hint">{strings.palette.actionHint}</p>
        )}
        <ActionList id={id} actions={palette.found} chosen={palette.chosen} onPress={palette.press} />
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
  const { text, found, chosen, write, onKeyDown } = palette;
  return (
    <div className="palette-field">
      <Icon name="search" size={16} />
      <input
        value={text}
        role="combobox"
        aria-label={strings.palette.find}
        aria-expanded
        aria-controls={id}
        aria-autocomplete="list"
        aria-activedescendant={found.length === 0 ? undefined : optionId(id, chosen)}
        placeholder={strings.palette.find}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onChange={(event) => write(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </div>
  );
}
