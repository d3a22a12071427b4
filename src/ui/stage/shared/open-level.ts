import { flushSync } from 'react-dom';
import { showLevel, type LevelChoice } from '../../../app/store/levels.ts';
import type { PlaygroundStore } from '../../../app/store/playground-store.ts';

/** `levels.css` animates the element that has this name. */
const TRANSITION_NAME = 'opened-level';

/**
 * Opens the level that a thing on the stage leads to. That thing grows into the level while the rest fades. It then no
 * longer exists, so the level's tab takes the focus.
 */
export function openLevel(store: PlaygroundStore, choice: LevelChoice, from: HTMLElement): void {
  const hadFocus = from.contains(document.activeElement);
  const frame = from.closest<HTMLElement>('.stage-frame');
  const change = (): void => {
    flushSync(() => showLevel(store, choice));
    if (hadFocus) document.querySelector<HTMLElement>('.level-tabs [aria-checked=true]')?.focus();
  };
  const isStill = window.matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (frame === null || isStill || !('startViewTransition' in document)) return change();
  from.style.viewTransitionName = TRANSITION_NAME;
  const transition = document.startViewTransition(() => {
    change();
    frame.style.viewTransitionName = TRANSITION_NAME;
  });
  // The browser may skip the animation, which rejects `ready`. The level changes all the same.
  void Promise.allSettled([transition.ready, transition.finished]).then(() => (frame.style.viewTransitionName = ''));
}
