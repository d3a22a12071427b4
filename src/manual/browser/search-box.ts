import { element } from './element.ts';
import type { Passage, Search } from './search-index.ts';
import type { manualEn } from './strings-en.ts';

/** Adds a search over the pages of the navigation. Arrow keys move through the results, and Enter opens the first. */
export function addSearchBox(strings: typeof manualEn): void {
  const box = document.querySelector<HTMLElement>('[role=search]');
  if (box === null) throw new Error('expected a place for the search');
  const input = element('input', { type: 'search', placeholder: strings.search, ariaLabel: strings.search });
  const status = element('p', { role: 'status' });
  const list = element('ul', {});
  const results = element('div', { className: 'results', hidden: true }, status, list);
  const retry = element('button', { type: 'button' }, strings.retry);
  box.append(input, results);
  let loading: Promise<Search> | undefined;
  const update = async (): Promise<void> => {
    results.hidden = input.value.trim() === '';
    if (loading === undefined) status.textContent = strings.searching;
    try {
      const found = (await (loading ??= loadIndex()))(input.value);
      status.textContent = strings.results(found.length);
      list.replaceChildren(...found.map(resultItem));
    } catch (error) {
      loading = undefined;
      status.replaceChildren(`${strings.searchFailed} `, retry);
      reportError(error);
    }
  };
  // The input loads the index when it gets the focus. The click must not close the results.
  retry.addEventListener('click', (event) => {
    event.stopPropagation();
    input.blur();
    input.focus();
  });
  for (const type of ['input', 'focus']) input.addEventListener(type, () => void update());
  box.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    const stops = [input, ...list.querySelectorAll('a')];
    const at = stops.findIndex((stop) => stop === event.target);
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
    if (event.key === 'Enter' && at === 0) void update().then(() => list.querySelector('a')?.click());
    if (event.key === 'Escape') {
      input.focus();
      results.hidden = true;
    }
  });
  document.addEventListener('click', ({ target }) => (results.hidden ||= target !== input));
  document.addEventListener('focusin', (event) => (results.hidden ||= !event.composedPath().includes(box)));
}

async function loadIndex(): Promise<Search> {
  const links = document.querySelectorAll<HTMLAnchorElement>('nav a[href$=".html"]');
  return (await import('./search-index.ts')).loadSearch([...links].map(({ href }) => href));
}

function resultItem({ id, page, heading, text }: Passage): HTMLElement {
  const title = element('b', {}, heading === page ? page : `${page} › ${heading}`);
  return element('li', {}, element('a', { href: id }, title, text));
}
