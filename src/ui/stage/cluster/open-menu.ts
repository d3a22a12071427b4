import type { MouseEvent } from 'react';
import { menuOf, type MenuSubject, type ViewportPoint } from '../../../app/store/menus-and-dialogs.ts';
import { setUiState, type PlaygroundStore } from '../../../app/store/playground-store.ts';
import type { LevelChoice } from '../../../app/store/levels.ts';
import { openLevel } from '../shared/open-level.ts';
import { inspect, select } from '../../../app/store/selection.ts';
import { isTaught } from '../../../app/store/selectors.ts';

/** Selects a thing and opens its menu, unless a lesson for beginners has yet to introduce menus. */
export function openMenu(store: PlaygroundStore, subject: MenuSubject, at: ViewportPoint): void {
  if (!isTaught(store.getState(), 'menus')) return;
  select(store, subject);
  setUiState(store, { menu: menuOf(subject, at) });
}

/** Opens the level that a thing leads to, or else the Inspector. A bare embed has neither, so it opens the thing's menu. */
export function openSubject(
  store: PlaygroundStore,
  subject: MenuSubject,
  from: HTMLElement,
  level?: LevelChoice,
): void {
  if (store.getState().uiState.isBareEmbed) return openMenu(store, subject, pointBelow(from));
  if (level === undefined) return inspect(store, subject);
  select(store, subject);
  openLevel(store, level, from);
}

export function pointBelow(element: Element): ViewportPoint {
  const { left, bottom } = element.getBoundingClientRect();
  return { x: left, y: bottom };
}

/** Returns the props that open a thing's menu by a right click or Shift+F10 anywhere inside an element. */
export function contextMenuOf(store: PlaygroundStore, subject: MenuSubject) {
  const open = (event: React.SyntheticEvent, at: ViewportPoint): void => {
    // A text field keeps the browser's menu.
    if (event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    event.stopPropagation();
    openMenu(store, subject, at);
  };
  return {
    onContextMenu: (event: MouseEvent) => open(event, { x: event.clientX, y: event.clientY }),
    onKeyDown: (event: React.KeyboardEvent) => {
      const isMenuKey = (event.key === 'F10' && event.shiftKey) || event.key === 'ContextMenu';
      if (isMenuKey && event.target instanceof Element) open(event, pointBelow(event.target));
    },
  };
}
