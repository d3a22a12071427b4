import { use, useMemo, useState, type KeyboardEvent } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { PaletteHandlesContext } from '../context/palette-handles.ts';
import { stringsOf, withPanelStrings } from '../i18n/dictionary.ts';
import type { PaletteAction } from './action.ts';
import { searchableActions } from './actions.ts';
import { findActions } from './find-actions.ts';
import { typedBrokerActions } from './typed-broker.ts';
import { useGuard } from '../components/use-guard.ts';

export interface PaletteState {
  readonly text: string;
  readonly found: readonly PaletteAction[];
  /** The index of the action that Enter runs. */
  readonly chosen: number;
  write(text: string): void;
  press(action: PaletteAction): void;
  onKeyDown(event: KeyboardEvent): void;
  close(): void;
}

/** Manages the palette's input and keyboard handling. */
export function usePalette(): PaletteState {
  const { playground } = usePage();
  const strings = useStrings();
  const guard = useGuard();
  const [ports] = useState(use(PaletteHandlesContext) ?? {});
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  // The actions follow the language but not the run, so that the list does not change while it is read.
  const { actions, inEnglish } = useMemo(
    () => ({
      actions: searchableActions(playground, strings, ports),
      inEnglish: searchableActions(playground, stringsOf('en') ?? strings, ports),
    }),
    [playground, strings, ports],
  );
  const found = useMemo(
    () => [
      ...typedBrokerActions(playground, withPanelStrings(strings), text),
      ...findActions(actions, inEnglish, text),
    ],
    [playground, strings, actions, inEnglish, text],
  );

  const close = (): void => setUiState(playground.store, { dialog: null });
  const write = (next: string): void => {
    setText(next);
    setChosen(0);
  };
  const press = (action: PaletteAction): void => {
    if ('title' in guard(action.does)) return;
    close();
    action.press();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const action = found[chosen];
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown')
      setChosen(Math.max(0, Math.min(found.length - 1, chosen + (event.key === 'ArrowUp' ? -1 : 1))));
    else if (event.key !== 'Enter') return;
    else if (action !== undefined) press(action);
    event.preventDefault();
  };
  return { text, found, chosen, write, press, onKeyDown, close };
}
