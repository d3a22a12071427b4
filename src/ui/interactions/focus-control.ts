/** A panel may need to load its chunk and then wait for data. */
const TIMEOUT_MS = 10_000;

/** Content that loads later may push the control out of view. */
const SETTLING_MS = 1000;

/** Prefer the selected option, and otherwise the first usable control. */
const FOCUSED = ['[aria-checked=true], [aria-pressed=true]', 'input, textarea, select, button:not([disabled])'];

const CONTROL = 'input, select, button, summary, [tabindex]';

/** Focuses the first control whose `data-control` is in `names`, as soon as it appears. Any user input cancels it. */
export function focusControl(names: readonly string[]): void {
  const over = new AbortController();
  let timer = setTimeout(() => over.abort(), TIMEOUT_MS);
  let reached: HTMLElement | null = null;
  const tryToFocus = (): void => {
    if (document.querySelector('dialog[open]:not(#retry-notice)') !== null) return;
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
  const observer = new MutationObserver(tryToFocus);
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
