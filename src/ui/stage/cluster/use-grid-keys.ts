import { useLayoutEffect, useRef, useState, type KeyboardEvent, type RefObject } from 'react';
import { usePage } from '../../context/playground-context.tsx';
import { clamp } from '../../layout/geometry.ts';
import type { GridLine } from './grid-lines.ts';
import { gridRow } from './grid-selectors.ts';
import { FOLD_COLUMN, NAME_COLUMN } from './PartitionRow.tsx';
import type { GridScene } from './use-grid-scene.ts';
import { replicaAt, type ReplicaMover } from './use-replica-move.ts';

/** A name, a fold button or a cell. */
export interface GridPlace {
  readonly id: string;
  readonly column: number;
}

export function placeAt(target: EventTarget): GridPlace | null {
  if (!(target instanceof Element)) return null;
  const id = target.closest<HTMLElement>('[data-line]')?.dataset['line'];
  const column = target.closest<HTMLElement>('[data-column]')?.dataset['column'];
  return id === undefined ? null : { id, column: Number(column ?? NaN) };
}

export function elementAt(grid: HTMLElement | null, { id, column }: GridPlace): HTMLElement | null {
  return grid?.querySelector(`[data-line="${id}"] [data-column="${column}"]`) ?? null;
}

const COLUMN_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };
const LINE_STEPS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, PageUp: -8, PageDown: 8 };

/** Makes the grid one Tab stop, with arrow keys inside. `m` lifts a replica, arrows choose a broker, and Enter drops it. */
export function useGridKeys(
  grid: RefObject<HTMLElement | null>,
  scene: GridScene,
  mover: ReplicaMover,
  activate: (target: HTMLElement) => void,
) {
  const { store } = usePage().playground;
  const [cursor, setCursor] = useState<GridPlace | null>(null);
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current && cursor !== null) elementAt(grid.current, cursor)?.focus({ preventScroll: true });
    wantsFocus.current = false;
  });
  const stopsOf = ({ id, kind }: GridLine): readonly number[] => {
    if (kind === 'rest') return [NAME_COLUMN];
    if (kind !== 'row') return [FOLD_COLUMN, NAME_COLUMN];
    const cells = gridRow(store.getState(), id)?.cells.filter(({ state }) => state !== 'deleted') ?? [];
    return [
      NAME_COLUMN,
      ...scene.brokers.flatMap(({ brokerId }, i) => (cells.some((one) => one.brokerId === brokerId) ? [i] : [])),
    ];
  };
  const navigate = ({ id, column }: GridPlace, key: string): boolean => {
    const { lines } = scene.plan;
    const line = lines[clamp(lines.findIndex((one) => one.id === id) + (LINE_STEPS[key] ?? 0), 0, lines.length - 1)];
    if (line === undefined || !(key in LINE_STEPS || key in COLUMN_STEPS)) return false;
    const stops = stopsOf(line);
    // From a cell, the nearest cell is better than a name.
    const distanceOf = (stop: number): number =>
      Math.abs(stop - column) + (stop < 0 === column < 0 ? 0 : scene.brokers.length);
    const [nearest = NAME_COLUMN] = stops.toSorted((a, b) => distanceOf(a) - distanceOf(b));
    const next = stops[clamp(stops.indexOf(nearest) + (COLUMN_STEPS[key] ?? 0), 0, stops.length - 1)] ?? nearest;
    wantsFocus.current = true;
    setCursor({ id: line.id, column: next });
    scene.reveal(line.id, next);
    return true;
  };
  const handle = ({ key, target }: KeyboardEvent): boolean => {
    const [place, replica] = [placeAt(target), replicaAt(target)];
    if (mover.move !== null && !mover.move.isReturning)
      return steer(scene, mover, key, () => (wantsFocus.current = true));
    if (place === null || !(target instanceof HTMLElement)) return false;
    if (key.toLowerCase() === 'm' && replica !== null)
      mover.setMove({ ...replica, to: replica.brokerId, x: null, isReturning: false });
    else if (key === 'Enter' && !(target instanceof HTMLButtonElement)) activate(target);
    else return navigate(place, key);
    return true;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || !handle(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onFocus = ({ target }: { readonly target: EventTarget }): void => {
    const place = placeAt(target);
    if (place !== null && !Number.isNaN(place.column)) setCursor(place);
  };
  // The stop falls back to a name while the cursor is out of view, or its replica is gone.
  const line =
    [cursor?.id, scene.selected].flatMap((id) => scene.lines.find((one) => one.id === id) ?? [])[0] ?? scene.lines[0];
  const column = cursor?.id === line?.id ? (cursor?.column ?? NAME_COLUMN) : NAME_COLUMN;
  const isShown =
    line !== undefined &&
    stopsOf(line).includes(column) &&
    (column < 0 || scene.columns.some(({ index }) => index === column));
  return { stop: { id: line?.id ?? '', column: isShown ? column : NAME_COLUMN }, onKeyDown, onFocus };
}

/** Handles a key while a replica is lifted. Scrolling may remove its cell, so the grid itself has the focus until the drop. */
function steer(scene: GridScene, { move, setMove, drop }: ReplicaMover, key: string, refocus: () => void): boolean {
  if (move === null) return false;
  const indexOf = (id: number): number => scene.brokers.findIndex(({ brokerId }) => brokerId === id);
  if (key === 'Enter' || key === 'Escape' || key === 'Tab') {
    drop(move, key === 'Enter' ? move.to : move.brokerId);
    scene.reveal(null, indexOf(move.brokerId));
    refocus();
    return true;
  }
  const index = clamp(indexOf(move.to) + (COLUMN_STEPS[key] ?? 0), 0, scene.brokers.length - 1);
  setMove({ ...move, to: scene.brokers[index]?.brokerId ?? move.to });
  scene.reveal(null, index);
  return key in COLUMN_STEPS || key in LINE_STEPS;
}
