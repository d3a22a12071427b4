import { use, useMemo, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { setUiState } from '../../app/store/playground-store.ts';
import { completeLine, isCommandLine, applyCompletion } from '../../kafka-tools/commands/complete-line.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { PaletteHandlesContext } from '../context/palette-handles.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import type { PaletteAction } from './action.ts';
import { paletteActions } from './actions.ts';
import { findActions } from './find-actions.ts';
import { enterLine, terminal } from './terminal.ts';

export interface PaletteState {
  readonly text: string;
  /** True if the text is a command line or a tool's input, and false if it is a search. */
  readonly isLine: boolean;
  /** True if a command line has run since the palette opened. */
  readonly hasRun: boolean;
  readonly found: readonly PaletteAction[];
  /** The index of the action that Enter runs. */
  readonly chosen: number;
  /** The completions for the line's last word. */
  readonly completions: readonly string[];
  write(text: string): void;
  press(action: PaletteAction): void;
  onKeyDown(event: KeyboardEvent): void;
  close(): void;
}

/** Manages the palette's input and keyboard handling. */
export function usePalette(): PaletteState {
  const { playground } = usePage();
  const strings = useStrings();
  const ports = use(PaletteHandlesContext) ?? {};
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  /** The position in the input history. */
  const [back, setBack] = useState(0);
  /** The output stays visible until the user searches for something else. */
  const [hasRun, setHasRun] = useState(false);
  const { reading, history } = useStore(terminal);
  // Compute the actions once on opening, so that the list does not change while it is read.
  const [actions] = useState(() => paletteActions(playground, strings, ports));
  const [inEnglish] = useState(() => paletteActions(playground, stringsOf('en') ?? strings, ports));
  const isLine = reading !== null || (text === '' ? hasRun : isCommandLine(text));
  const found = useMemo(
    () => (isLine ? [] : findActions(actions, inEnglish, text)),
    [isLine, actions, inEnglish, text],
  );
  const view = usePlayground((state) => state.view);
  const completions = isLine && reading === null ? completeLine(text, view) : [];

  const close = (): void => setUiState(playground.store, { dialog: null });
  const write = (next: string): void => {
    setText(next);
    setChosen(0);
    setBack(0);
  };
  const press = (action: PaletteAction): void => {
    if (action.line !== undefined) return write(action.line);
    close();
    action.press();
  };
  const enter = (): void => {
    const action = found[chosen];
    if (!isLine) return action === undefined ? undefined : press(action);
    if (text.trim() === '' && reading === null) return;
    void enterLine(playground, text);
    write('');
    setHasRun(true);
  };
  const recall = (by: 1 | -1): void => {
    const next = Math.min(Math.max(0, back + by), history.length);
    setBack(next);
    setText(next === 0 ? '' : (history[history.length - next] ?? ''));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [completion] = completions;
    const isUp = event.key === 'ArrowUp';
    const inHistory = isLine || back > 0 || (text === '' && chosen === 0 && isUp);
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter') enter();
    else if (event.key === 'Tab' && !event.shiftKey && completion !== undefined)
      write(applyCompletion(text, completion));
    else if (!isUp && event.key !== 'ArrowDown') return;
    else if (inHistory) recall(isUp ? 1 : -1);
    else setChosen(Math.max(0, Math.min(found.length - 1, chosen + (isUp ? -1 : 1))));
    event.preventDefault();
  };
  return { text, isLine, hasRun, found, chosen, completions, write, press, onKeyDown, close };
}
