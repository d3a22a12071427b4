import type { CellState, GridCell, GridRow, RowStatus } from '../../../projection/grid/grid-view.ts';
import type { IconName } from '../../components/icons.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';

export type ClusterStrings = PanelDictionary['cluster'];

export const CELL_ICONS: Readonly<Record<CellState, IconName | null>> = {
  leader: 'crown',
  downLeader: 'crown',
  elected: 'clock',
  stale: 'crown',
  inSync: 'check',
  preferred: 'check',
  behind: 'barred',
  eligible: 'shield',
  adding: 'plus',
  leaving: 'minus',
  down: 'cross',
  failed: 'warning',
  creating: 'clock',
  deleted: null,
};

export const STATUS_TONES: Readonly<Record<RowStatus['kind'], 'bad' | 'changing' | 'healthy'>> = {
  unavailable: 'bad',
  writesWait: 'bad',
  rejectsWrites: 'bad',
  underReplicated: 'bad',
  changingLeader: 'changing',
  reassigning: 'changing',
  deleting: 'changing',
  creating: 'changing',
  healthy: 'healthy',
};

/** Returns the word in a cell. */
export function cellWord({ state, absence, behindCount }: GridCell, strings: ClusterStrings, hasRoom: boolean): string {
  if (state === 'down' || state === 'downLeader') return strings.absences[absence ?? 'down'];
  if (state !== 'behind' || behindCount === 0) return strings.cells[state];
  return hasRoom ? strings.behind(behindCount) : strings.justBehind;
}

/** Returns what a screen reader says of a cell, such as "orders-2, broker 4, out of sync, 14 behind". */
export function cellName(key: string, cell: GridCell, strings: ClusterStrings): string {
  const { brokerId, state, absence, behindCount } = cell;
  return [
    key,
    strings.broker(brokerId),
    ...(state === 'down' ? [] : [strings.cellNames[state]]),
    ...(absence === null ? [] : [strings.absences[absence].toLowerCase()]),
    ...(behindCount > 0 ? [strings.behind(behindCount)] : []),
  ].join(', ');
}

/** Returns the line below a row's status. */
export function statusDetail({ status, inSyncCount, replicaCount }: GridRow, strings: ClusterStrings): string {
  if (status.kind === 'unavailable') return strings.causes[status.cause];
  if (status.kind === 'writesWait') return strings.waitsFor(status.brokerIds);
  return status.kind === 'creating' || status.kind === 'deleting' ? '' : strings.inSync(inSyncCount, replicaCount);
}
