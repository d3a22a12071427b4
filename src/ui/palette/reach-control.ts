import type { Playground } from '../../app/playground.ts';
import type { Made } from './action.ts';

/** A panel may have to be fetched, and then waits for the run's answer. */
const PATIENCE_MS = 10_000;
/** What comes later may push the control out of sight. */
const SETTLING_MS = 1000;

/** Of a choice the one that is chosen; else the first thing that can be used. */
const FOCUSED = ['[aria-checked=true], [aria-pressed=true]', 'input, textarea, select, button:enabled'];
const CONTROL = 'input, select, button, summary, [tabindex]';

/** An action that opens a panel with the focus on the control of that label, or on one of `instead` while that is not there. */
export function controlAction(
  playground: Playground,
  {
    label,
    instead,
    open,
    ...look
  }: Pick<Made, 'icon'> & {
    readonly hint: string;
    readonly label: string;
    readonly instead: readonly string[];
    readonly open: () => void;
  },
): Made {
  const press = (): void => {
    playground.askWhy(null);
    open();
    reachControl([label, ...instead]);
  };
  return { ...look, id: `control ${label}`, text: `${label}…`, press };
}

/**
 * Puts the focus on a control as soon as its panel shows it: on the first of `names` that an element has as its `data-control`. It gives up when the reader does
 * something else.
 */
export function reachControl(names: readonly string[]): void {
  const over = new AbortController();
  let timer = setTimeout(() => over.abort(), PATIENCE_MS);
  let reached: HTMLElement | null = null;
  const look = (): void => {
    if (document.querySelector('dialog[open]') !== null) return;
    const control = controlNamed(names);
    if (control === null) return;
    if (reached === null) {
      clearTimeout(timer);
      timer = setTimeout(() => over.abort(), SETTLING_MS);
    }
    if (control !== reached) control.focus({ preventScroll: true });
    reached = control;
    control.scrollIntoView({ block: 'center', behavior: 'instant' });
  };
  const observer = new MutationObserver(look);
  observer.observe(document.body, { childList: true, subtree: true });
  over.signal.addEventListener('abort', () => {
    observer.disconnect();
    clearTimeout(timer);
  });
  for (const type of ['keydown', 'pointerdown', 'wheel'])
    window.addEventListener(type, () => over.abort(), { capture: true, signal: over.signal });
}

export function controlNamed(names: readonly string[]): HTMLElement | null {
  const all = [...document.querySelectorAll<HTMLElement>('[data-control]')];
  const [holder] = names.flatMap((name) => all.filter((one) => one.dataset['control'] === name));
  if (holder?.matches(CONTROL) === true) return holder;
  return FOCUSED.flatMap((selector) => holder?.querySelector<HTMLElement>(selector) ?? [])[0] ?? null;
}
