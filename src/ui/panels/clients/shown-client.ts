import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import type { ShownClient } from '../../../scenario/links/view-state.ts';

/**
 * Returns the clients one per line, such as `producer producer-1`, `group payments` or `consumer consumer-3` for a
 * standalone consumer.
 */
export function clientNames({ view }: PlaygroundState): string {
  const groups = new Set([
    ...view.groups.map((row) => row.groupId),
    ...view.consumers.flatMap((row) => (row.group === null ? [] : [row.group])),
  ]);
  return [
    ...view.producers.map((row) => `producer ${row.host}`),
    ...[...groups].toSorted().map((id) => `group ${id}`),
    ...view.consumers.flatMap((row) => (row.group === null ? [`consumer ${row.host}`] : [])),
  ].join('\n');
}

function nameOf(client: ShownClient): string {
  return client.kind === 'group' ? `group ${client.group}` : `${client.kind} ${client.host}`;
}

/** Returns the client to show: the one picked, else the one selected on the stage (or its group), else the first. */
export function shownClient(state: PlaygroundState): string {
  const names = clientNames(state).split('\n');
  const { shown } = state.uiState.clients;
  if (shown !== null && names.includes(nameOf(shown))) return nameOf(shown);
  const { selected } = state.uiState;
  const host = selected?.kind === 'machine' ? selected.host : null;
  const group = state.view.consumers.find((row) => row.host === host)?.group ?? null;
  return (
    names.find((name) => name === `producer ${host}` || name === `consumer ${host}` || name === `group ${group}`) ??
    names[0] ??
    ''
  );
}

/** Returns the group that is shown, or null if another kind of client is. */
export function shownGroup(state: PlaygroundState): string | null {
  return /^group (.*)/.exec(shownClient(state))?.[1] ?? null;
}
