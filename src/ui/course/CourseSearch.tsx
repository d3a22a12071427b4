import { useMemo, useRef, useState, type KeyboardEvent, type RefObject } from 'react';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { openEntry } from './open-entry.ts';
import type { Search } from './search-course.ts';
import type { SearchItem } from './search-items.ts';
import { download } from '../../downloads/download.ts';

const NOT_LOADED: ReturnType<Search> = { items: [], isUnknownError: false };

/** The search field and its results. The index loads when the field first gets the focus. */
export function CourseSearch({ input }: { readonly input: RefObject<HTMLInputElement | null> }) {
  const strings = usePanelStrings().course;
  const list = useRef<HTMLUListElement>(null);
  const [text, setText] = useState('');
  const [search, setSearch] = useState<Search | null>(null);
  const query = text.trim();
  const { items: found, isUnknownError } = useMemo(() => search?.(query) ?? NOT_LOADED, [search, query]);
  const load = (): void =>
    void download(() => import('./search-course.ts'))
      .then(({ loadSearch }) => loadSearch())
      .then((loaded) => setSearch(() => loaded));
  const onKeyDown = (event: KeyboardEvent): void => {
    // These keys also end a syllable in a Korean input method.
    if (event.nativeEvent.isComposing || text === '') return;
    const stops = [input.current, ...(list.current?.querySelectorAll<HTMLElement>('.course-result') ?? [])];
    const at = stops.findIndex((stop) => stop === event.target);
    if (event.key === 'ArrowDown' || (event.key === 'Enter' && at === 0)) stops[(at + 1) % stops.length]?.focus();
    else if (event.key === 'ArrowUp') stops.at(at - 1)?.focus();
    else if (event.key === 'Escape') {
      setText('');
      input.current?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const summary = found.length === 0 ? strings.nothingFound : strings.resultCount(found.length);
  return (
    <div className="course-search" role="search" onKeyDown={onKeyDown}>
      <label>
        <Icon name="search" size={16} />
        <input
          ref={input}
          type="search"
          value={text}
          aria-label={strings.search}
          placeholder={strings.searchHint}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          onFocus={load}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <kbd aria-hidden>{text === '' ? '/' : 'Esc'}</kbd>
      </label>
      {query === '' ? null : (
        <div className="course-card course-results" tabIndex={-1}>
          <p role="status" className={isUnknownError || found.length === 0 ? undefined : 'sr-only'}>
            {search === null ? strings.searching : isUnknownError ? strings.unknownError : summary}
          </p>
          <ul ref={list}>
            {found.map((item) => (
              <li key={item.id}>
                <Result item={item} />
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

/** Shows one result. A definition is the answer itself, and opens nothing. */
function Result({ item: { kind, name, detail, entry } }: { readonly item: SearchItem }) {
  const { playground } = usePage();
  const strings = usePanelStrings().course;
  const inLanguage = useLocalize();
  const content = (
    <>
      <small>{strings.kinds[kind]}</small>
      <span className="course-name">
        <b data-kind={kind}>{inLanguage(name)}</b>
        <span>{inLanguage(detail)}</span>
      </span>
    </>
  );
  return entry === undefined ? (
    <div className="course-row course-result" tabIndex={-1}>
      {content}
    </div>
  ) : (
    <button type="button" className="course-row course-result" onClick={() => openEntry(playground, entry)}>
      {content}
      <Icon name="chevronRight" size={12} />
    </button>
  );
}
