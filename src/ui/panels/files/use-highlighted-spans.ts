import { useMemo, useState } from 'react';
import type { FileSpan } from '../../../projection/files/span.ts';
import type { CollapseAll } from '../../context/palette-handles.ts';
import { pathToByte, spanRows, type SpanRow } from './span-rows.ts';

/** The expanded, highlighted and selected state shared by the hex and decoded views. */
export interface HighlightedSpans {
  readonly rows: readonly SpanRow[];
  readonly highlightedKey: string | null;
  readonly current: string | null;
  readonly cursor: number | null;
  /** The innermost highlighted span. */
  readonly lit: FileSpan | null;
  readonly hoverByte: (byte: number | null) => void;
  readonly hoverRow: (row: SpanRow | null) => void;
  readonly pickByte: (byte: number) => void;
  readonly pickRow: (row: SpanRow) => void;
  readonly toggle: (key: string) => void;
  readonly collapseAll: CollapseAll;
}

/**
 * Tracks the highlight, with hover taking priority over selection. `first` is expanded until the user toggles a row,
 * and defaults to the first span.
 */
export function useHighlightedSpans(
  spans: readonly FileSpan[],
  first: ReadonlySet<string> | null = null,
): HighlightedSpans {
  const firstKey = spans[0] === undefined ? '' : `/${spans[0].from}.0`;
  const [opened, setOpened] = useState<ReadonlySet<string> | null>(null);
  const open = useMemo(() => opened ?? first ?? new Set([firstKey]), [opened, first, firstKey]);
  const [hovered, setHovered] = useState<{ readonly byte: number } | { readonly row: SpanRow } | null>(null);
  const [current, setCurrent] = useState<string | null>(null);
  const [cursor, setCursor] = useState<number | null>(null);
  const rows = useMemo(() => spanRows(spans, open), [spans, open]);
  const rowOfByte = (byte: number): SpanRow | null => {
    const keys = pathToByte(spans, byte).map((step) => step.key);
    return rows.findLast((row) => keys.includes(row.key)) ?? null;
  };
  const currentRow = rows.find((row) => row.key === current) ?? null;
  const litRow = hovered === null ? currentRow : 'row' in hovered ? hovered.row : rowOfByte(hovered.byte);
  const innermost =
    hovered !== null && 'byte' in hovered
      ? (pathToByte(spans, hovered.byte).at(-1)?.span ?? null)
      : (litRow?.span ?? null);
  return {
    rows,
    lit: innermost,
    highlightedKey: litRow?.key ?? null,
    current,
    cursor,
    hoverByte: (byte) => setHovered(byte === null ? null : { byte }),
    hoverRow: (row) => setHovered(row === null ? null : { row }),
    pickByte: (byte) => {
      const path = pathToByte(spans, byte);
      setOpened(new Set([...open, ...path.slice(0, -1).map((step) => step.key)]));
      setCurrent(path.at(-1)?.key ?? null);
      setCursor(byte);
    },
    pickRow: (row) => {
      setCurrent(row.key);
      setCursor(row.span.to > row.span.from ? row.span.from : null);
    },
    toggle: (key) => setOpened(new Set(open.has(key) ? [...open].filter((one) => one !== key) : [...open, key])),
    collapseAll: (way) =>
      setOpened(
        new Set(
          way === 'fold'
            ? []
            : spanRows(spans, { has: () => true }).flatMap(({ key, isOpen }) => (isOpen ? [key] : [])),
        ),
      ),
  };
}
