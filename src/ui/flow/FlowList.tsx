import { useId, type KeyboardEvent } from 'react';
import { useStrings } from '../context/playground-context.tsx';
import type { PlacedLine } from '../layout/flow-layout.ts';
import { messageLine } from './flow-text.ts';
import type { FlowColumn } from './use-columns.ts';

interface ListProps {
  readonly lines: readonly PlacedLine[];
  readonly columns: readonly FlowColumn[];
  readonly cursor: number | null;
  readonly onWalk: (id: number) => void;
  readonly onOpen: (id: number) => void;
}

/** Lists the messages for screen readers and keyboard users. Arrow keys move and Enter opens. */
export function FlowList({ lines, columns, cursor, onWalk, onOpen }: ListProps) {
  const strings = useStrings();
  const id = useId();
  const nameOf = (column: string): string => columns.find((one) => one.id === column)?.name ?? column;
  const at = lines.findIndex(({ message }) => message.id === cursor);
  const onKeyDown = (event: KeyboardEvent): void => {
    const last = lines.length - 1;
    const from = at < 0 ? last + 1 : at;
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at < 0 ? last : at + 1,
      ArrowRight: at < 0 ? last : at + 1,
      ArrowUp: from - 1,
      ArrowLeft: from - 1,
      Home: 0,
      End: last,
    };
    const to = moves[event.key];
    const next = to === undefined ? undefined : lines[Math.max(0, Math.min(last, to))];
    if (next !== undefined) onWalk(next.message.id);
    else if ((event.key === 'Enter' || event.key === ' ') && cursor !== null) onOpen(cursor);
    else return;
    event.preventDefault();
  };
  return (
    <div
      className="sr-only flow-list"
      role="listbox"
      tabIndex={0}
      aria-label={strings.flow.listLabel(lines.length)}
      aria-activedescendant={at < 0 ? undefined : `${id}-${cursor}`}
      onKeyDown={onKeyDown}
    >
      {lines.map(({ message }) => (
        <div key={message.id} id={`${id}-${message.id}`} role="option" aria-selected={message.id === cursor}>
          {messageLine(strings, message, nameOf)}
        </div>
      ))}
    </div>
  );
}
