import type { MouseEvent } from 'react';
import { type PlaygroundStore, setUiState } from '../../app/store/playground-store.ts';
import type { PressPoint } from '../interactions/press.ts';

/** Opens the details of the record that was clicked in a broker's tank. Any other click is left to the tank. */
export function showClickedRecord(store: PlaygroundStore, brokerId: number, event: MouseEvent): void {
  const row = event.target instanceof Element ? event.target.closest<SVGElement>('[data-offset]') : null;
  const at = { x: event.clientX, y: event.clientY };
  if (row !== null && showRecord(store, { brokerId, offset: Number(row.dataset['offset']) }, at))
    event.stopPropagation();
}

/**
 * Opens the details of a broker's record in the partition in focus, or of its newest record if the offset is null.
 * Returns false if there is no such record.
 */
export function showRecord(
  store: PlaygroundStore,
  place: { readonly brokerId: number; readonly offset: number | null },
  at: PressPoint,
): boolean {
  const { focus } = store.getState();
  const { brokerId } = place;
  const records = focus?.replicas.find((row) => row.brokerId === brokerId)?.records ?? [];
  const index = records.findLastIndex(({ offset }) => place.offset === null || offset === place.offset);
  if (focus === null || index < 0) return false;
  setUiState(store, { menu: { kind: 'record', key: focus.key, brokerId, records, index, at } });
  return true;
}
