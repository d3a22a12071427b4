import { useEffect, useRef, useState, type ReactNode } from 'react';
import { currentRequest } from '../../app/store/inspected.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { setUiState, type ControlAction, type InspectorSection } from '../../app/store/playground-store.ts';
import { select } from '../../app/store/selection.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { Icon } from '../components/Icon.tsx';
import { useGuard } from '../components/use-guard.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { focusOn } from './focus-on.ts';

/** The sections above a requested one can load for this long, and push it out of view. Any input ends the scrolling. */
const SETTLING_MS = 3000;

interface FoldProps {
  readonly title: string;
  readonly note?: string;
  /** The name by which a link or an action opens this section. */
  readonly section?: InspectorSection;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** A folded section. Its contents are not rendered, and so watch nothing, until it is opened. */
export function Fold({ title, note, section, startsOpen = false, children }: FoldProps) {
  const element = useRef<HTMLElement>(null);
  const request = usePlayground((state) => {
    const current = currentRequest(state);
    return section !== undefined && current?.section === section ? current : null;
  });
  const [toggled, setToggled] = useState<{ readonly isOpen: boolean; readonly request: unknown } | null>(null);
  const isOpen = toggled?.request === request ? toggled.isOpen : request !== null || startsOpen;
  const isLoading = usePlayground(({ phase }) => phase === 'loading');
  useEffect(() => {
    const { current: fold } = element;
    if (request === null || startsOpen || fold === null || fold.parentElement === null) return undefined;
    const scroller = fold.closest('.tab-panel');
    // Unlike scrollIntoView, this does not also scroll the page around an embed.
    const observer = new ResizeObserver(() =>
      scroller?.scrollBy(0, fold.getBoundingClientRect().top - scroller.getBoundingClientRect().top),
    );
    observer.observe(fold.parentElement);
    const over = new AbortController();
    const stop = (): void => {
      clearTimeout(timer);
      observer.disconnect();
      over.abort();
    };
    const timer = setTimeout(stop, SETTLING_MS);
    for (const type of ['keydown', 'pointerdown', 'wheel'])
      window.addEventListener(type, stop, { capture: true, signal: over.signal });
    return stop;
  }, [request, startsOpen, isLoading]);
  return (
    <section ref={element} className="fold">
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          data-control={title}
          onClick={() => setToggled({ isOpen: !isOpen, request })}
        >
          <Icon name={isOpen ? 'minus' : 'plus'} size={11} />
          {title}
          {note === undefined ? null : <small>{note}</small>}
        </button>
      </h3>
      {isOpen ? children : null}
    </section>
  );
}

/** Names another thing, and selects it. */
export function SubjectLink({ to, children }: { readonly to: Selected; readonly children: ReactNode }) {
  const { store } = usePage().playground;
  return (
    <button
      type="button"
      className="link"
      onClick={({ currentTarget }) => {
        // This button is about to be replaced.
        currentTarget.closest('aside')?.focus({ preventScroll: true });
        focusOn(store, to);
        select(store, to);
      }}
    >
      {children}
    </button>
  );
}

interface DialogButtonProps {
  readonly dialog: DialogName;
  readonly of: Selected | null;
  readonly does: ControlAction;
  readonly children: ReactNode;
}

/** Opens a dialog about a thing. */
export function DialogButton({ dialog, of, does, children }: DialogButtonProps) {
  const { store } = usePage().playground;
  const guard = useGuard();
  const open = (): void => {
    focusOn(store, of);
    setUiState(store, { dialog });
  };
  return (
    <button type="button" className="btn" {...guard(does)} onClick={open}>
      {children}
    </button>
  );
}

interface TableProps {
  /** The columns from `firstNumber` on hold numbers. */
  readonly columns: readonly string[];
  readonly firstNumber?: number;
  readonly rows: readonly { readonly id: string; readonly cells: readonly ReactNode[] }[];
}

/** A table whose first column names each row. */
export function Table({ columns, firstNumber = Infinity, rows }: TableProps) {
  const classOf = (column: number): string | undefined => (column >= firstNumber ? 'num' : undefined);
  return (
    <table className="grid overview-table">
      <thead>
        <tr>
          {columns.map((name, i) => (
            <th key={name} scope="col" className={classOf(i)}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id, cells: [name, ...cells] }) => (
          <tr key={id}>
            <th scope="row">{name}</th>
            {cells.map((cell, i) => (
              <td key={i} className={classOf(i + 1)}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
