import { flushSync } from 'react-dom';
import { showLevel, type LevelChoice } from '../../../app/store/levels.ts';
import type { PlaygroundStore } from '../../../app/store/playground-store.ts';

/** Opens the level that a thing on the stage leads to. That thing disappears, so the level's tab takes the focus. */
export function openLevel(store: PlaygroundStore, choice: LevelChoice, from: HTMLElement): void {
  const hadFocus = from.contains(document.activeElement);
  flushSync(() => showLevel(store, choice));
  if (hadFocus) document.querySelector<HTMLElement>('.level-tabs [aria-checked=true]')?.focus();
}
